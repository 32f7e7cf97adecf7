package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** No live masternode is stopped for a template that needs an object which does not exist. */
class MissingObjectTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);
    private static final String NEW = "time-node:1.1.0";

    @Test
    void anAbortWaitsForTheStableRevisionsConfigMapWithoutADeadline() {
        Scenario scenario = Scenario.running(CanaryHoldTest.holding(FOUR, "0s", "Manual"));
        String stable = Revision.of(scenario.spec()).id();
        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofSeconds(30));
        scenario.operator.pruned.add(stable);

        scenario.annotate(AbortAnnotation.ANNOTATION, scenario.rollout().revision()).run(Duration.ofMinutes(12));

        assertThat(scenario.network.starts("free-0")).isEqualTo(2);
        assertThat(FailureTest.condition(scenario, "RolloutComplete").getReason()).isEqualTo("ObjectMissing");
        assertThat(scenario.rollout().waitingFor())
                .startsWith("ConfigMap settings-" + stable + " does not exist, and free-0 could not start");
        scenario.operator.pruned.clear();
        scenario.runUntil(RolloutStep.ROLLED_BACK);
        assertThat(scenario.network.revisionOf("free-0")).isEqualTo(stable);
    }

    @Test
    void anUpgradeWaitsForItsOwn() {
        Scenario scenario = Scenario.running(FOUR).upgrade(NEW, Behaviour.GOOD);
        scenario.operator.pruned.add(Revision.of(scenario.spec()).id());

        scenario.run(Duration.ofMinutes(1));

        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 1);
        scenario.operator.pruned.clear();
        scenario.runUntil(RolloutStep.COMPLETE);
    }
}
