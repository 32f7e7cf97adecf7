package io.timecoin.operator.rollout.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault that begins soon after a rollout has completed still rolls its change back. All times are virtual. */
@Tag("slow")
class ProbationTest {
    private final ObservedRollout rollout = AheadOfScheduleTest.beforeSlot(590);
    private final FakeNetwork network = rollout.network;

    private void complete() {
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(FailureTest.condition(rollout.scenario, "RolloutComplete").getMessage())
                .contains("on probation until");
    }

    @ParameterizedTest
    @CsvSource({
        "CRASHES, 180",
        "CRASHES, 540",
        "HANGS, 180",
        "NEVER_APPROVES, 180",
        "NEVER_SIGNS, 180",
        "NEVER_APPROVES, 600"
    })
    void aLateFaultIsRolledBackAndNeverFinalized(Behaviour fault, int seconds) {
        rollout.upgrade(Behaviour.GOOD);
        network.failAfter(Revision.of(rollout.scenario.spec()), Duration.ofSeconds(seconds), fault);
        complete();
        int before = rollout.scenario.operator.actions().size();

        rollout.until(() -> rollout.scenario.rollout().step() == RolloutStep.ROLLED_BACK);

        assertThat(rollout.changed()).isEmpty();
        assertThat(rollout.scenario.operator.actions().stream().skip(before))
                .noneMatch(Action.FinalizeUpgrade.class::isInstance);
        assertThat(rollout.scenario.eventMessages(EventReason.ROLLOUT_FAILED))
                .singleElement()
                .asString()
                .contains("failed on probation");
        assertThat(rollout.scenario.status().history())
                .filteredOn(ended -> ended.image().equals(ObservedRollout.NEXT))
                .extracting(RolloutRecord::outcome)
                .containsExactly(RolloutOutcome.ROLLED_BACK);
    }

    @Test
    void outagesStopsAndLostDisksAreNoFaults() {
        rollout.upgrade(Behaviour.GOOD);
        complete();
        network.loseDisk("gold-2");
        rollout.run(Duration.ofMinutes(1));
        network.breakHost("gold-0", true);
        network.stopByOwner("gold-1");
        rollout.run(Duration.ofMinutes(25));
        assertThat(rollout.scenario.rollout().finalizedAt()).as("without a block on schedule").isNull();
        network.endReboot("gold-0");
        network.start("gold-1");

        rollout.until(() -> rollout.scenario.rollout().finalizedAt() != null);
        assertThat(rollout.scenario.eventMessages(EventReason.ROLLOUT_FAILED)).isEmpty();
    }

    @Test
    void aFaultAfterTheBlockOnScheduleIsFoundOnAnIdleChain() {
        rollout.run(Duration.ofSeconds(450)).upgrade(Behaviour.GOOD);
        network.failAfter(Revision.of(rollout.scenario.spec()), Duration.ofMinutes(5), Behaviour.NEVER_SIGNS);
        complete();

        rollout.until(() -> rollout.scenario.rollout().finalizedAt() != null || rollout.changed().isEmpty());

        assertThat(rollout.changed()).isEmpty();
    }

    @Test
    void restartsBeforeTheCompletionDoNotCount() {
        rollout.upgrade(Behaviour.GOOD).untilChanged(2);
        network.node("gold-0").restarts = 3;
        complete();

        assertThat(rollout.run(Duration.ofMinutes(1)).scenario.rollout().step()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void aChangeThatCutItShortAndFailsGivesItBack() {
        rollout.upgrade(Behaviour.GOOD);
        complete();
        rollout.scenario.upgrade("time-node:1.2.0", Behaviour.GOOD);
        network.failAfter(Revision.of(rollout.scenario.spec()), Duration.ofMinutes(2), Behaviour.NEVER_APPROVES);
        complete();

        rollout.until(() -> rollout.scenario.rollout().step() == RolloutStep.ROLLED_BACK);

        assertThat(requireNonNull(rollout.scenario.status().stable()).fallbacks()).hasSize(1);
        rollout.until(() -> rollout.scenario.rollout().finalizedAt() != null);
    }

    @Test
    void aFaultKeepsTheUpgradeOpenAlsoWhileTheSpecNamesAFailedEdit() {
        rollout.upgrade(Behaviour.GOOD);
        complete();
        rollout.scenario.upgrade("time-node:1.2.0", Behaviour.WRONG_NETWORK);
        rollout.toEnd();

        network.node("gold-1").behaviour = Behaviour.NEVER_APPROVES;

        assertThat(rollout.run(Duration.ofMinutes(21)).scenario.rollout().finalizedAt()).isNull();
    }

    @Test
    void aReturnHasNone() {
        String before = rollout.scenario.spec().image();
        rollout.upgrade(Behaviour.GOOD);
        complete();

        rollout.scenario.upgrade(before, Behaviour.GOOD);
        rollout.toEnd();

        assertThat(rollout.run(Duration.ofSeconds(15)).scenario.rollout().finalizedAt()).isNotNull();
    }
}
