package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes of a release before 1.6.0, in a stored network or in a new spec. */
class OldReleasesTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);
    private static final String COMMIT_OF_1_5 = "38cdc2cb";
    private static final String ADVICE = "is older than 1.6.0: run 1.6.0 first, on every node";

    @ParameterizedTest
    @CsvSource({
        "38cdc2cb, true",
        "a6201c6f-dirty, true",
        "v1.5.0, true",
        "cc3321cf, false",
        "v1.6.0, false",
        "v1.5.0-200-gcc3321cf, false",
        "unknown, false"
    })
    void aRunningNetworkIsToldByItsCommitWhateverItsTag(String commit, boolean isOld) {
        Scenario scenario = running(commit);

        assertThat(FailureTest.condition(scenario, "RolloutComplete").getMessage().contains(ADVICE)).isEqualTo(isOld);
    }

    @Test
    void anUpgradeThatSkipsTheOldestSupportedReleaseRestartsNothing() {
        Scenario scenario = running(COMMIT_OF_1_5);

        scenario.upgrade("time-node:1.7.0", Behaviour.GOOD).runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).contains(ADVICE);
        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 1);
    }

    @Test
    void theAdviceWorks() {
        Scenario scenario = running(COMMIT_OF_1_5).upgrade("time-node:1.6.0", Behaviour.GOOD);

        runWhileRestartedNodesReport(scenario, "cc3321cf", COMMIT_OF_1_5);

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(FailureTest.condition(scenario, "RolloutComplete").getMessage()).doesNotContain(ADVICE);
    }

    @Test
    void aFailedUpgradeStillRollsBackToIt() {
        Scenario scenario = running(COMMIT_OF_1_5).upgrade("time-node:1.6.0", Behaviour.WRONG_NETWORK);

        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).contains("reports network");
    }

    @Test
    void aChangeToSuchAnImageIsRolledBack() {
        Scenario scenario = running("cc3321cf").upgrade("time-node:1.5.0", Behaviour.GOOD);

        runWhileRestartedNodesReport(scenario, COMMIT_OF_1_5, "cc3321cf");

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(scenario.rollout().failure()).contains(ADVICE);
    }

    private static Scenario running(String commit) {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.nodes().forEach(node -> node.commit = commit);
        return scenario.run(Duration.ofSeconds(30));
    }

    /** A fake node's commit does not follow its image by itself. */
    private static void runWhileRestartedNodesReport(Scenario scenario, String changed, String stable) {
        String before = Revision.of(FOUR).id();
        for (int second = 0; second < 300; second++) {
            scenario.network.nodes().forEach(node -> node.commit = node.running.equals(before) ? stable : changed);
            scenario.run(Duration.ofSeconds(1));
        }
    }
}
