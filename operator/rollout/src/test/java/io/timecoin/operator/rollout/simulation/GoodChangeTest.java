package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.ObservedRollout.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A good change is not rolled back for what it has not caused. */
class GoodChangeTest {
    @ParameterizedTest
    @ValueSource(strings = {"10m", "1m"})
    void theDeadlineStandsStillWhileTheOperatorIsAway(String deadline) {
        ObservedRollout rollout =
                new ObservedRollout(
                        Networks.withRollout(voters(4, "2s"), tree -> tree.put("progressDeadline", deadline)));
        rollout.upgrade(Behaviour.GOOD).untilChanged(2);

        rollout.network.advance(Duration.ofMinutes(11));

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void aSlowOperatorStillReachesTheDeadlineOfABadChange() {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s")).upgrade(Behaviour.NEVER_SIGNS).untilChanged(1);

        for (int reconciles = 0; reconciles < 25; reconciles++) {
            rollout.network.advance(Duration.ofMinutes(2));
            rollout.scenario.reconcile();
        }

        assertThat(rollout.scenario.eventMessages(EventReason.ROLLOUT_FAILED)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"2s, gold-1", "10m, gold-0", "10m, gold-3"})
    void theDeadlineWaitsForARebuild(String interval, String masternode) {
        ObservedRollout rollout = new ObservedRollout(voters(4, interval));
        rollout.network.rebuildAtNextStart(masternode, Duration.ofMinutes(35));

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void itDoesNotWaitForASecondOne() {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s"));
        rollout.network.rebuildAtNextStart("gold-0", Duration.ofSeconds(20));
        rollout.upgrade(Behaviour.GOOD).untilChanged(1).until(() -> rollout.network.isLive("gold-0")).scenario.tick();

        rollout.network.rebuild("gold-0", Duration.ofMinutes(25));
        rollout.run(Duration.ofMinutes(11));

        assertThat(rollout.scenario.rollout().failure()).startsWith("version: gold-0 is starting");
    }

    @Test
    void norForOneThatBeginsAgainAndAgain() {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s")).upgrade(Behaviour.GOOD).untilChanged(1);

        for (int attempts = 0; attempts < 6; attempts++) {
            rollout.network.rebuild("gold-0", Duration.ofMinutes(25));
            rollout.run(Duration.ofMinutes(3));
        }

        assertThat(rollout.scenario.rollout().failure()).startsWith("version: gold-0 is starting");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aVoterWhoseVoteComesLateGetsTheNextBlock(int changed) {
        ObservedRollout rollout =
                new ObservedRollout(
                        Networks.withRollout(
                                voters(4, "10m"),
                                tree ->
                                        tree.put("progressDeadline", "2m")
                                                .withObject("/gates/blocks")
                                                .put("minAdvance", 1)));
        // An extra block would come before the deadline.
        rollout.network.follow(4);
        long height = rollout.upgrade(Behaviour.GOOD).untilChanged(changed).network.height();

        rollout.network.voteLate("gold-0");
        rollout.until(() -> rollout.network.height() > height).run(Duration.ofMinutes(1));

        assertThat(rollout.scenario.rollout().awaitedMasternodes()).containsExactly("gold-0");
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVoterThatCannotRunOnTheStableRevisionGetsItsCureFirst(boolean crashes) {
        ObservedRollout rollout = new ObservedRollout(voters(4, "10m"));
        String stable = Revision.of(rollout.scenario.spec()).id();
        if (crashes) {
            rollout.network.crashOn("gold-2", stable::equals);
        } else {
            rollout.network.findNoHostOn("gold-2", stable::equals);
        }

        rollout.run(Duration.ofSeconds(30)).upgrade(Behaviour.GOOD);

        assertThat(rollout.untilChanged(1).changed()).containsExactly("gold-2");
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void soDoesOneWhoseContainerIsNeverCreated() {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s"));
        rollout.network.start("gold-2");
        rollout.network.node("gold-2").upAt = Instant.MAX;

        rollout.upgrade(Behaviour.GOOD);

        assertThat(rollout.untilChanged(1).changed()).containsExactly("gold-2");
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void oneThatStaysDownStallsTheRolloutAtTheDeadlineAndDoesNotFailIt() {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s"));
        rollout.network.crashOn("gold-2", _ -> true);
        rollout.run(Duration.ofSeconds(30)).upgrade(Behaviour.GOOD).run(Duration.ofMinutes(9));
        assertThat(ConditionType.STALLED.findIn(rollout.scenario.status())).isEmpty();

        rollout.run(Duration.ofMinutes(2));

        assertThat(FailureTest.condition(rollout.scenario, "Stalled").getReason())
                .isEqualTo("ProgressDeadlineExceeded");
        assertThat(FailureTest.condition(rollout.scenario, "Stalled").getMessage())
                .contains("gold-2 stayed down for 10m0s");
        assertThat(rollout.scenario.eventMessages(EventReason.WAVE_PASSED))
                .noneMatch(passed -> passed.endsWith("for gold-2"));
        rollout.network.crashOn("gold-2", _ -> false);
        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void aVoterThatReturnsAfterTheFinalGateGetsTheTimeToSign() {
        ObservedRollout rollout = new ObservedRollout(voters(7, "10m"));
        rollout.network.breakHost("gold-2", true);
        rollout.upgrade(Behaviour.GOOD).untilChanged(7).run(Duration.ofHours(1));

        rollout.network.breakHost("gold-2", false);

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
        assertThat(rollout.network.node("gold-2").lastSigned).isEqualTo(rollout.network.height());
    }

    @Test
    void aRollbackThatLosesACuredVoterSaysThatItIsStalled() {
        ObservedRollout rollout =
                new ObservedRollout(
                        Networks.withRollout(
                                voters(4, "2s"), tree -> tree.put("canary", 2).put("promotion", "Manual")));
        rollout.network.crashOn("gold-0", Revision.of(rollout.scenario.spec()).id()::equals);
        rollout.run(Duration.ofSeconds(30))
                .upgrade(Behaviour.GOOD)
                .until(() -> rollout.scenario.rollout().hold() != null);

        rollout.scenario.upgrade("time-node:1.1.1", Behaviour.NEVER_SIGNS);
        rollout.until(() -> ConditionType.STALLED.isTrueIn(rollout.scenario.status()));

        assertThat(FailureTest.condition(rollout.scenario, "Stalled").getMessage())
                .startsWith("rollback")
                .contains("gold-0 stayed down");
    }

    @Test
    void blocksAreNotOverdueBecauseTheOperatorsClockIsAhead() {
        ObservedRollout rollout = new ObservedRollout(voters(4, "10m"));
        rollout.network.skewClocks(Duration.ofSeconds(-130));

        assertThat(rollout.run(Duration.ofMinutes(25)).upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void aCureIsNotRolledBackBecauseItsNodesWaitForBlocks() {
        ObservedRollout rollout = BadChangeTest.afterShortHalt("Rollback", Behaviour.GOOD);

        rollout.network.names().forEach(name -> rollout.network.abstain(name, 1_000));

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @Test
    void norBecauseTheOperatorCannotReachItsReadyPods() {
        ObservedRollout rollout = BadChangeTest.afterShortHalt("Rollback", Behaviour.GOOD);

        rollout.network.names().forEach(name -> rollout.network.hide(name, true));

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.PAUSED);
        assertThat(rollout.changed()).hasSize(4);
    }

    @Test
    void blocksThatAnOutageDelaysAreNotBlamedOnTheChange() {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s")).upgrade(Behaviour.GOOD).untilChanged(1);
        rollout.run(Duration.ofSeconds(10)).network.breakHost("gold-2", true);
        rollout.network.breakHost("gold-3", true);

        // The operator is away too, so it never sees the quorum lost.
        rollout.network.advance(Duration.ofMinutes(30));
        rollout.network.breakHost("gold-2", false);
        rollout.network.breakHost("gold-3", false);
        rollout.network.advance(Duration.ofSeconds(2));

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }
}
