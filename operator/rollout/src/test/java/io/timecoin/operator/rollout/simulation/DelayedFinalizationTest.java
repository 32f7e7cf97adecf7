package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.AheadOfScheduleTest.beforeSlot;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After early blocks, an upgrade is finalized up to 30 minutes after its rollout. What happens meanwhile must not
 * cancel that, or the nodes would never agree to the release's rule set. All times are virtual.
 */
@Tag("slow")
class DelayedFinalizationTest {
    private final ObservedRollout rollout = beforeSlot(590);

    DelayedFinalizationTest() {
        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void aMasternodeThatIsAwayAtTheBlockOnScheduleIsFinalizedWhenItIsBack() {
        long height = rollout.network.height();
        rollout.network.breakHost("gold-3", true);
        rollout.until(() -> rollout.network.height() > height).run(Duration.ofMinutes(1));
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
    void aLostStatusDoesNotFinalizeTheUpgradeInTheGap() {
        rollout.scenario.operator.loseStatus();

        assertThat(finalizedDuring(() -> rollout.run(Duration.ofMinutes(25)))).isEmpty();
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
