package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.reconcile.Promotions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Masternodes that report one version, and run different commits. */
class BuildsTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);
    private static final String NEW = "time-node:1.1.0";

    @ParameterizedTest
    @CsvSource({
        "ab12cd34, 0e56f789, False", "ab12cd34, ab12cd34-dirty, False", "v2.2.0, v2.2.1, False",
        "ab12cd34, AB12CD341b2c, True", "ab12cd34, v2.1.0-90-gab12cd3, True", "ab12cd34, v2.2.0, True",
        "ab12cd34, unknown, True", "ab12cd34, '', True"
    })
    void aFirstStartOnlyWarnsAndOnlyOfAnotherCommit(String most, String other, String match) {
        Scenario scenario = Scenario.fresh(FOUR);
        report(scenario, most, other).runUntil(RolloutStep.COMPLETE);

        assertThat(FailureTest.condition(scenario, "VersionsMatch").getStatus()).isEqualTo(match);
        assertThat(scenario.status().members().getFirst().commit()).isEqualTo(most);
    }

    @Test
    void anUpgradeToTwoBuildsFailsAtTheSecondAndNamesBoth() {
        Scenario scenario = report(Scenario.running(FOUR), "ab12cd34", "0e56f789");

        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).contains("commit 0e56f789 on free-0; commit ab12cd34 on bronze-0");
        assertThat(scenario.network.starts("silver-0")).isEqualTo(1);
    }

    @Test
    void aHeldCanaryOnAnotherImageOfThatVersionIsNoMismatch() {
        Scenario scenario = Scenario.running(CanaryHoldTest.holding(FOUR, "0s", "Manual"));
        scenario.upgrade("mirror/" + FOUR.image(), Behaviour.GOOD).run(Duration.ofSeconds(30));

        report(scenario, "ab12cd34", "0e56f789").run(Duration.ofSeconds(5));

        assertThat(Promotions.hold(scenario.rollout())).isPresent();
        assertThat(FailureTest.condition(scenario, "VersionsMatch").getStatus()).isEqualTo("True");
    }

    @Test
    void aReturnToAnEarlierImageOnlyWarns() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        report(scenario, "ab12cd34", "0e56f789").upgrade(FOUR.image(), Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(FailureTest.condition(scenario, "VersionsMatch").getStatus()).isEqualTo("False");
    }

    @Test
    void anUpgradeOfAHaltedChainOnlyWarns() {
        Scenario scenario = report(Scenario.running(FOUR), "ab12cd34", "0e56f789");
        scenario.network.names().forEach(scenario.network::stop);

        scenario.run(Duration.ofMinutes(1)).upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);

        assertThat(FailureTest.condition(scenario, "VersionsMatch").getMessage()).contains("commit 0e56f789 on free-0");
    }

    /** Has free-0 report one commit, and the others another. */
    private static Scenario report(Scenario scenario, String most, String ofFree) {
        scenario.network.nodes().forEach(node -> node.commit = node.name.equals("free-0") ? ofFree : most);
        return scenario;
    }
}
