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

/**
 * What the gates and the deadline make of extra blocks, and of a chain that 1.7.0 has run ahead. All times are virtual.
 */
class AheadOfScheduleTest {
    @ParameterizedTest
    @ValueSource(ints = {595, 450, 300, 150, 40})
    void aDefaultUpgradeTakesTwoMinutesAndEveryVoterSignsOnIt(int secondsBeforeSlot) {
        ObservedRollout rollout = beforeSlot(secondsBeforeSlot);
        Instant start = rollout.network.now();

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);

        assertThat(Duration.between(start, rollout.network.now())).isLessThan(Duration.ofMinutes(2));
        assertThat(rollout.network.nodes()).allMatch(node -> node.lastSigned > node.heightAtStart);
        assertThat(rollout.network.nextSlot()).isBeforeOrEqualTo(rollout.network.now().plus(Duration.ofMinutes(10)));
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
    void aVoteThatIsLateForTheFirstBlockGetsAnother() {
        ObservedRollout rollout = beforeSlot(500);
        rollout.network.voteLate("gold-0");

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    /** The old process has signed blocks whose slots come after the new one's start. */
    @ParameterizedTest
    @CsvSource({"GOOD, COMPLETE, 2", "NEVER_SIGNS, ROLLED_BACK, 0"})
    void anUpgradeOfAChainThatIsTwoSlotsAheadNeedsBlocksOfItsOwn(Behaviour image, RolloutStep end, int changedNext) {
        ObservedRollout rollout = beforeSlot(590);
        rollout.network.follow(4);
        rollout.network.runAhead(2);
        rollout.run(Duration.ofSeconds(2));
        rollout.scenario.upgrade("time-node:1.2.0", image);

        assertThat(rollout.run(Duration.ofMinutes(5)).changed()).hasSize(1);
        assertThat(rollout.until(() -> rollout.changed().size() != 1).changed()).hasSize(changedNext);
        assertThat(rollout.toEnd()).isEqualTo(end);
    }

    @Test
    void aChainThatIsTwoSlotsAheadIsHealthyAndOneThatIsFurtherIsNot() {
        ObservedRollout rollout = beforeSlot(590);
        rollout.network.follow(4);
        rollout.network.runAhead(2);
        assertThat(FailureTest.condition(rollout.run(Duration.ofMinutes(12)).scenario, "BlocksAdvancing").getStatus())
                .isEqualTo("True");

        rollout.network.runAhead(6);
        assertThat(FailureTest.condition(rollout.run(Duration.ofMinutes(12)).scenario, "BlocksAdvancing").getReason())
                .isEqualTo("ChainAheadOfClock");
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
