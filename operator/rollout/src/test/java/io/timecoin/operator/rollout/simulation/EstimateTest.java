package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.ObservedRollout.voters;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import io.timecoin.operator.rollout.forecast.Forecast;
import io.timecoin.operator.rollout.forecast.StoredObservation;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the estimate of a plan with the virtual time that the rollout then takes. */
class EstimateTest {
    /** A scenario notices the end of a long wait up to 15 s late. */
    private static final Duration WITH_LONG_SLOTS = Duration.ofSeconds(20);

    /** Before the slot: just after a block, midway, in time for the first wave's block, and in the hold. */
    @ParameterizedTest
    @ValueSource(ints = {570, 300, 45, 20, 3})
    void withTenMinuteBlocksTheClockDecides(int secondsBeforeSlot) {
        ObservedRollout rollout = beforeSlot(voters(4, "10m"), secondsBeforeSlot);
        TimeNetwork known = rollout.scenario.resource();
        known.setStatus(rollout.scenario.status());
        Scenario scenario = rollout.upgrade(Behaviour.GOOD).scenario;
        Instant now = rollout.network.now();

        ChangePlan byStatus =
                Forecast.of(
                        scenario.resource(),
                        StoredObservation.of(known, scenario.resource(), now),
                        scenario.status(),
                        now,
                        false);

        assertThat(byStatus.estimate()).contains(estimate(scenario));
        assertTakesItsEstimate(rollout, WITH_LONG_SLOTS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 700, 1_500})
    void withTwoSecondBlocksTheLastRolloutDecides(int millisLater) {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s"));
        assertThat(estimate(rollout.upgrade(Behaviour.GOOD).scenario).measured()).isFalse();
        rollout.toEnd();
        rollout.network.advance(Duration.ofMillis(millisLater));

        rollout.scenario.upgrade("time-node:2.0.0", Behaviour.GOOD);

        assertThat(estimate(rollout.scenario).measured()).isTrue();
        assertTakesItsEstimate(rollout, Duration.ofSeconds(3));
    }

    @Test
    void theBlocksThatTheLastRolloutWaitedForDoNotCountAgain() {
        ObservedRollout rollout = beforeSlot(voters(4, "10m"), 570);
        rollout.upgrade(Behaviour.GOOD).toEnd();
        rollout.run(Duration.ofMinutes(8));

        rollout.scenario.upgrade("time-node:2.0.0", Behaviour.GOOD);

        assertThat(estimate(rollout.scenario).measured()).isTrue();
        assertTakesItsEstimate(rollout, WITH_LONG_SLOTS);
    }

    @ParameterizedTest
    @CsvSource({"Auto, 1", "Auto, 3", "Final, 1", "Final, 2", "EveryWave, 1"})
    void theBlocksGateDecidesHowManySlotsPass(String when, int minAdvance) {
        TimeNetworkSpec spec =
                Networks.withRollout(
                        voters(4, "10m"),
                        rollout -> rollout.withObject("/gates/blocks").put("when", when).put("minAdvance", minAdvance));

        assertTakesItsEstimate(beforeSlot(spec, 300).upgrade(Behaviour.GOOD), WITH_LONG_SLOTS);
    }

    @Test
    void poolsWithChangesOfTheirOwnEachWaitForABlock() {
        ObservedRollout rollout = BadChangeTest.fourPools("10m");

        TimeNetworkSpec onSchedule = ObservedRollout.early(rollout.scenario.spec(), false);

        rollout.scenario.apply(BadChangeTest.withSetting(onSchedule, 0, 1, 2), Behaviour.GOOD).comparingTemplates();

        assertTakesItsEstimate(rollout, WITH_LONG_SLOTS);
    }

    @Test
    void aReturnToAnEarlierImageWaitsForItsFirstBlockToo() {
        ObservedRollout rollout = beforeSlot(voters(4, "10m"), 300);
        rollout.upgrade(Behaviour.GOOD).toEnd();
        rollout.run(Duration.ofMinutes(1)).scenario.upgrade("time-node:1.0.0", Behaviour.GOOD);

        assertTakesItsEstimate(rollout, WITH_LONG_SLOTS);
    }

    @Test
    void aRolloutThatHasItsFirstBlockWaitsOnlyForTheFinalGate() {
        ObservedRollout rollout = new ObservedRollout(ObservedRollout.early(voters(4, "10m"), false));

        assertTakesItsEstimate(rollout.upgrade(Behaviour.GOOD).untilChanged(2), WITH_LONG_SLOTS);
    }

    @Test
    void aFirstStartWaitsForTheBlocksAfterItsGenesis() {
        Scenario scenario = Scenario.fresh(ObservedRollout.early(voters(4, "10m"), false));
        String genesis = scenario.network.now().toString();
        scenario.edit(tree -> tree.withObject("/chain").put("genesisTime", genesis));

        Duration expected = estimate(scenario).time();

        assertThat(scenario.runUntil(RolloutStep.COMPLETE)).isCloseTo(expected, WITH_LONG_SLOTS);
    }

    @Test
    void aPausedNetworkPublishesTheEstimateOfThePlanAndKeepsIt() {
        Scenario scenario = Scenario.running(ObservedRollout.early(voters(4, "10m"), false));
        scenario.edit(tree -> tree.withObject("/rollout").put("paused", true))
                .upgrade(ObservedRollout.NEXT, Behaviour.GOOD);

        for (int minutes : new int[] {1, 3, 7}) {
            scenario.run(Duration.ofMinutes(minutes));

            assertThat(Duration.ofSeconds(requireNonNull(scenario.status().pending()).seconds()))
                    .isEqualTo(estimate(scenario).time())
                    .isEqualTo(Duration.ofMinutes(15));
        }
        assertThat(requireNonNull(scenario.status().pending()).held())
                .singleElement()
                .asString()
                .contains("timenet resume");
    }

    private static ObservedRollout beforeSlot(TimeNetworkSpec spec, int seconds) {
        ObservedRollout rollout = new ObservedRollout(ObservedRollout.early(spec, false));
        Instant slot = rollout.network.nextSlot().plus(spec.chain().blockInterval().duration());
        rollout.scenario.run(Duration.between(rollout.network.now(), slot).minusSeconds(seconds));
        return rollout;
    }

    private static ChangePlan.Estimate estimate(Scenario scenario) {
        return Forecast.of(
                        scenario.resource(),
                        scenario.network.observe(),
                        scenario.status(),
                        scenario.network.now(),
                        false)
                .estimate()
                .orElseThrow();
    }

    private static void assertTakesItsEstimate(ObservedRollout rollout, Duration margin) {
        Duration expected = estimate(rollout.scenario).time();
        Instant start = rollout.network.now();

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.COMPLETE);

        assertThat(Duration.between(start, rollout.network.now())).isCloseTo(expected, margin);
    }
}
