package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.RolloutPause;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What conditions and events say about pauses and rollbacks. */
class RolloutMessagesTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);
    private static final String NEW = "time-node:2.0.0";
    private static final String RESUME = "timenet resume";

    @Test
    void aPauseNamesItsCommandUntilItEndsEvenAfterARollback() {
        Scenario scenario = Scenario.running(FOUR).upgrade(NEW, Behaviour.GOOD);
        scenario.runUntilWave(2);

        setPaused(scenario, true);
        assertThat(message(scenario, ConditionType.ROLLOUT_COMPLETE)).contains(RESUME);
        assertThat(scenario.rollout().waitingFor()).contains(RESUME);
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_SUSPENDED)).singleElement().asString().contains(RESUME);

        scenario.annotate(AbortAnnotation.ANNOTATION, AbortAnnotation.valueFor(scenario.rollout()));
        scenario.runUntil(RolloutStep.ROLLED_BACK);
        assertThat(message(scenario, ConditionType.ROLLOUT_COMPLETE)).contains(RESUME);

        scenario.upgrade(FOUR.image(), Behaviour.GOOD).run(Duration.ofMinutes(1));
        assertThat(message(scenario, ConditionType.ROLLOUT_COMPLETE)).contains(RESUME);
        assertThat(RolloutPause.isIdle(scenario.status())).isTrue();

        setPaused(scenario, false);
        assertThat(message(scenario, ConditionType.ROLLOUT_COMPLETE)).doesNotContain("pause");
    }

    @Test
    void aRolloutThatAPauseHoldsBeforeItBeginsNamesTheCommand() {
        Scenario scenario = setPaused(Scenario.running(FOUR), true);

        scenario.upgrade(NEW, Behaviour.GOOD).run(Duration.ofMinutes(1));

        assertThat(message(scenario, ConditionType.ROLLOUT_COMPLETE)).contains(RESUME);
    }

    @Test
    void aFailedRolloutNamesRollbackAndDoesNotContinueWhenAPauseEnds() {
        Scenario scenario =
                Scenario.running(Networks.withRollout(FOUR, rollout -> rollout.put("onFailure", "Pause")))
                        .upgrade(NEW, Behaviour.CRASHES);
        scenario.runUntil(RolloutStep.PAUSED);
        int waves = scenario.eventMessages(EventReason.WAVE_STARTED).size();

        setPaused(setPaused(scenario, true), false);

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.PAUSED);
        assertThat(scenario.eventMessages(EventReason.WAVE_STARTED)).hasSize(waves);
        assertThat(message(scenario, ConditionType.ROLLOUT_COMPLETE))
                .contains("timenet rollback")
                .doesNotContain(RESUME);
        assertThat(scenario.eventMessages(EventReason.ROLLOUT_PAUSED))
                .singleElement()
                .asString()
                .contains("timenet rollback");
    }

    @Test
    void afterARollbackNeitherItsWavesNorDegradedReadLikeASuccess() {
        Scenario scenario = Scenario.running(FOUR).upgrade(NEW, Behaviour.CRASHES);
        scenario.runUntil(RolloutStep.ROLLED_BACK);
        scenario.run(Duration.ofMinutes(1));

        assertThat(scenario.eventMessages(EventReason.WAVE_STARTED).getLast()).startsWith("rollback wave 1 of 1: ");
        assertThat(scenario.eventMessages(EventReason.WAVE_PASSED).getLast()).startsWith("rollback wave 1 of 1: ");
        assertThat(message(scenario, ConditionType.DEGRADED)).isEqualTo("no masternode is down");
    }

    private static Scenario setPaused(Scenario scenario, boolean paused) {
        return scenario.edit(spec -> spec.withObjectProperty("rollout").put("paused", paused))
                .run(Duration.ofMinutes(1));
    }

    private static String message(Scenario scenario, ConditionType type) {
        return type.findIn(scenario.status()).orElseThrow().getMessage();
    }
}
