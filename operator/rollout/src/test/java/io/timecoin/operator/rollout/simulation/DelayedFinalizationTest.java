package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.AheadOfScheduleTest.beforeSlot;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An upgrade is finalized after its probation. What happens meanwhile must not cancel that, or the nodes would never
 * agree to the release's rule set. All times are virtual.
 */
@Tag("slow")
class DelayedFinalizationTest {
    private final ObservedRollout rollout = beforeSlot(590);

    DelayedFinalizationTest() {
        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void aMasternodeThatIsAwayAtTheEndOfTheProbationIsFinalizedWhenItIsBack() {
        rollout.network.breakHost("gold-3", true);
        rollout.until(() -> requireNonNull(rollout.scenario.status().stable()).fallbacks().isEmpty())
                .run(Duration.ofMinutes(1));
        assertThat(finalizedDuring(() -> rollout.run(Duration.ofMinutes(1)))).as("while it is away").isEmpty();

        rollout.network.breakHost("gold-3", false);

        assertThat(finalizedDuring(() -> rollout.run(Duration.ofMinutes(1)))).contains("gold-3");
        assertThat(rollout.scenario.rollout().finalizedAt()).isNotNull();
    }

    @Test
    void anUpgradeIsFinalizedAlthoughTheNextOneIsRolledBack() {
        rollout.scenario.upgrade("time-node:1.2.0", Behaviour.CRASHES);
        assertThat(finalizedDuring(rollout::toEnd)).isEmpty();
        assertThat(rollout.scenario.rollout().step()).isEqualTo(RolloutStep.ROLLED_BACK);

        assertThat(finalizedDuring(() -> rollout.run(Duration.ofMinutes(31))))
                .containsExactlyElementsOf(rollout.network.names());
        assertThat(rollout.scenario.rollout().finalizedAt()).isNotNull();
    }

    @Test
    void aLostStatusDoesNotFinalizeTheUpgradeOnProbation() {
        rollout.scenario.operator.loseStatus();

        assertThat(finalizedDuring(() -> rollout.run(Duration.ofMinutes(9)))).isEmpty();
    }

    @Test
    void norDoesARolloutThatIsRefusedAfterIt() {
        rollout.scenario.operator.loseStatus();
        rollout.scenario.operator.runPreflights(_ -> Optional.of(new PreflightResult.Failed("a setting is unknown")));
        rollout.scenario.upgrade("time-node:1.2.0", Behaviour.GOOD);

        assertThat(finalizedDuring(() -> rollout.run(Duration.ofMinutes(9)))).isEmpty();
        assertThat(rollout.scenario.rollout().step()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(finalizedDuring(() -> rollout.run(Duration.ofMinutes(12)))).hasSize(4);
    }

    @Test
    void norDoesOneThatRestartsNobody() {
        rollout.scenario.operator.loseStatus();
        rollout.scenario
                .comparingTemplates()
                .edit(tree ->
                        tree.withArray("/masternodes")
                                .addObject()
                                .put("name", "rpc")
                                .put("tier", "None")
                                .put("replicas", 1));

        assertThat(finalizedDuring(() -> rollout.run(Duration.ofMinutes(9)))).isEmpty();
        assertThat(rollout.scenario.rollout().step()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(rollout.scenario.rollout().wave()).isZero();
        rollout.until(() -> rollout.scenario.rollout().finalizedAt() != null);
    }

    @Test
    void aFailedReturnToTheEarlierImageKeepsThatWayOpen() {
        rollout.scenario.upgrade("time-node:1.0.0", Behaviour.CRASHES);

        assertThat(finalizedDuring(() -> rollout.run(Duration.ofHours(1)))).isEmpty();
        assertThat(rollout.scenario.rollout().step()).isEqualTo(RolloutStep.ROLLED_BACK);

        assertThat(finalizedDuring(() -> rollout.upgrade(Behaviour.GOOD).run(Duration.ofMinutes(1)))).hasSize(4);
    }

    @Test
    void aBuildThatAnAbortedRestartHasPulledIsNotFinalized() {
        rollout.network.nodes().forEach(node -> node.commit = "ab12cd34");
        rollout.until(() -> rollout.scenario.rollout().finalizedAt() != null);
        rollout.scenario.edit(tree -> tree.withObject("/rollout").put("restartAt", "now"));
        rollout.network.node(rollout.untilChanged(1).changed().getFirst()).commit = "0e56f789";

        rollout.scenario.annotate(AbortAnnotation.ANNOTATION, rollout.scenario.revision());

        assertThat(finalizedDuring(() -> rollout.run(Duration.ofHours(1)))).isEmpty();
        assertThat(rollout.scenario.rollout().step()).isEqualTo(RolloutStep.ROLLED_BACK);
    }

    private List<String> finalizedDuring(Runnable time) {
        int before = rollout.scenario.operator.actions().size();
        time.run();
        return rollout.scenario.operator.actions().stream()
                .skip(before)
                .filter(Action.FinalizeUpgrade.class::isInstance)
                .map(Action::masternode)
                .distinct()
                .toList();
    }
}
