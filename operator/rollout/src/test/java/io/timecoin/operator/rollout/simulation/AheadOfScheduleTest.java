package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.ObservedRollout.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the gates and the deadline make of blocks that come before their slots. All times are virtual. */
class AheadOfScheduleTest {
    @ParameterizedTest
    @ValueSource(ints = {595, 450, 300, 150, 40})
    void aDefaultUpgradeTakesTwoMinutesAndEveryVoterSignsOnIt(int secondsBeforeSlot) {
        ObservedRollout rollout = beforeSlot(secondsBeforeSlot);
        Instant start = rollout.network.now();

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);

        assertThat(Duration.between(start, rollout.network.now())).isLessThan(Duration.ofMinutes(2));
        assertThat(rollout.network.nodes()).allMatch(node -> node.lastSigned > node.heightAtStart);
        assertThat(rollout.network.nextSlot()).isBeforeOrEqualTo(rollout.network.now().plus(Duration.ofMinutes(30)));
    }

    @Test
    void anImageThatSignsNothingIsGoneWithinThreeMinutes() {
        ObservedRollout rollout = beforeSlot(500).upgrade(Behaviour.NEVER_SIGNS).untilChanged(1);

        rollout.until(Duration.ofMinutes(3), () -> rollout.changed().isEmpty());

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(rollout.mostChanged()).isEqualTo(1);
        assertThat(rollout.scenario.rollout().failure()).contains("gold-0 signed no block with the change");
        assertThat(rollout.scenario.rollout().failedMasternodes()).containsExactly("gold-0");
    }

    @Test
    void aVoteThatIsLateForTheFirstEarlyBlockGetsTheSecond() {
        ObservedRollout rollout = beforeSlot(500);
        rollout.network.voteLate("gold-0");

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    /** The old process has signed blocks whose slots come after the new one's start. */
    @ParameterizedTest
    @CsvSource({"GOOD, true, COMPLETE, 2", "GOOD, false, COMPLETE, 2", "NEVER_SIGNS, true, ROLLED_BACK, 0"})
    void aSecondUpgradeWhileTheChainIsAheadNeedsBlocksOfItsOwn(
            Behaviour image, boolean nodesAgree, RolloutStep end, int changedNext) {
        ObservedRollout rollout = beforeSlot(590);
        rollout.upgrade(Behaviour.GOOD).toEnd();
        rollout.network.nodes().forEach(node -> node.isBacklogged = !nodesAgree);
        rollout.scenario.upgrade("time-node:1.2.0", image);

        assertThat(rollout.run(Duration.ofMinutes(5)).changed()).hasSize(1);
        assertThat(rollout.until(() -> rollout.changed().size() != 1).changed()).hasSize(changedNext);
        assertThat(rollout.toEnd()).isEqualTo(end);
    }

    @Test
    void theUpgradeIsFinalizedOnlyAfterABlockOnSchedule() {
        ObservedRollout rollout = beforeSlot(500);
        rollout.upgrade(Behaviour.GOOD).toEnd();
        long height = rollout.network.height();

        rollout.until(() -> rollout.scenario.rollout().finalizedAt() != null);

        assertThat(rollout.network.height()).isEqualTo(height + 1);
        assertThat(rollout.network.missedSlots()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void aFirstStartWithTwoBlocksDueNeedsNoFurtherOneForALateVoter(int secondsLate) {
        Scenario scenario = Scenario.fresh(voters(4, "10m"));
        scenario.network.nodes().forEach(node -> node.isPod = true);
        scenario.network.advance(scenario.network.interval().multipliedBy(2));
        Instant start = scenario.network.now();
        scenario.network.breakHost("gold-3", secondsLate > 0);
        scenario.run(Duration.ofSeconds(secondsLate));
        scenario.network.breakHost("gold-3", false);

        scenario.runUntil(RolloutStep.COMPLETE);

        assertThat(Duration.between(start, scenario.network.now())).isLessThan(Duration.ofMinutes(2));
        assertThat(scenario.network.height()).isEqualTo(2);
    }

    static ObservedRollout beforeSlot(int seconds) {
        ObservedRollout rollout = new ObservedRollout(voters(4, "10m"));
        long height = rollout.network.height();
        rollout.until(() -> rollout.network.height() > height);
        return rollout.run(Duration.between(rollout.network.now(), rollout.network.nextSlot().minusSeconds(seconds)));
    }
}
