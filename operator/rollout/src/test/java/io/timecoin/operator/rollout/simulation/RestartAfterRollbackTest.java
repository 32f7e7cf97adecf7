package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.Preflight;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restart is requested while the spec names a revision that was rolled back. */
class RestartAfterRollbackTest {
    private static final String NEW = "time-node:1.1.0";
    private static final TimeNetworkSpec FOUR =
            Networks.withRollout(Networks.spec(Networks.FOUR), rollout -> rollout.put("progressDeadline", "30s"));

    private final Scenario scenario = Scenario.running(FOUR);
    private boolean refusesNewImage = true;
    private boolean refusesSecret;

    @BeforeEach
    void runPreflights() {
        scenario.operator.runPreflights(_ -> {
            boolean isOfStable = Preflight.running(scenario.status()).orElseThrow().revision() != null;
            boolean isRefused = refusesSecret || (refusesNewImage && !isOfStable);
            return Optional.of(
                    isRefused ? new PreflightResult.Failed("unknown setting") : new PreflightResult.Passed());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRetryFailsAndTheStableRevisionRestartsInWaves(boolean inItsPreflight) {
        refusesNewImage = inItsPreflight;
        scenario.upgrade(NEW, Behaviour.WRONG_NETWORK).runUntil(RolloutStep.ROLLED_BACK);
        long missed = scenario.network.missedSlots();

        restart();

        assertThat(scenario.eventMessages(EventReason.ROLLOUT_FAILED)).hasSize(2);
        assertRestartedOnStable();
        assertThat(scenario.eventMessages(EventReason.WAVE_PASSED).getLast())
                .startsWith(inItsPreflight ? "restart wave 4 of 4" : "restart wave 3 of 3");
        assertThat(scenario.network.missedSlots()).isEqualTo(missed);
    }

    @Test
    void anAbortedRevisionIsNotRetried() {
        refusesNewImage = false;
        scenario.upgrade(NEW, Behaviour.GOOD).runUntilWave(1);
        scenario.annotate(AbortAnnotation.ANNOTATION, scenario.rollout().revision()).runUntil(RolloutStep.ROLLED_BACK);

        restart();

        assertThat(scenario.eventMessages(EventReason.WAVE_STARTED)).filteredOn(wave -> wave.contains(NEW)).hasSize(1);
        assertRestartedOnStable();
    }

    @Test
    void aSecretThatTheStableImageRefusesRestartsNothing() {
        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.ROLLED_BACK);
        refusesSecret = true;

        restart();

        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 1);
        assertThat(FailureTest.condition(scenario, "RolloutComplete").getMessage())
                .endsWith(
                        "the requested restart of gold-0, silver-0, bronze-0, free-0 has not happened: pool gold: unknown setting");
        refusesSecret = false;
        restart();
        assertRestartedOnStable();
    }

    @Test
    void aRestartThatBreaksItsFirstWaveGoesNoFurther() {
        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.ROLLED_BACK);
        scenario.network.define(Revision.of(FOUR), Behaviour.CRASHES);

        restart();

        assertThat(scenario.rollout().step()).isEqualTo(RolloutStep.FAILED);
        assertThat(scenario.rollout().failure())
                .contains("then the restart on the stable revision failed: version: free-0 is in a crash loop");
        assertThat(scenario.network.names())
                .filteredOn(name -> scenario.network.starts(name) > 1)
                .containsExactly("free-0");
    }

    /** Release 1.4.0 ended the retry with the request covered, and no masternode restarted. */
    @Test
    void aRequestThatAnEarlierOperatorLeftUnservedRestartsNothingEvenAfterADeletion() {
        scenario.upgrade(NEW, Behaviour.GOOD).runUntil(RolloutStep.ROLLED_BACK);
        scenario.network.names().forEach(scenario.network::wantRestart);
        RolloutStatus covered =
                scenario.rollout().toBuilder().restartRequest(scenario.network.restartRequest()).build();

        assertNothingRestartsFrom(covered);
    }

    /** Release 1.4.0 ignored a request after an abort, and did not record it. */
    @Test
    void aRequestThatAnEarlierOperatorLeftUnservedAfterAnAbortRestartsNothingButTheNextOneDoes() {
        scenario.operator.runPreflights(_ -> Optional.empty());
        scenario.upgrade(NEW, Behaviour.GOOD).tick();
        scenario.annotate(AbortAnnotation.ANNOTATION, scenario.rollout().revision()).runUntil(RolloutStep.ROLLED_BACK);
        runPreflights();
        scenario.network.names().forEach(scenario.network::wantRestart);

        assertNothingRestartsFrom(scenario.rollout().toBuilder().servesRestarts(null).build());

        restart();
        assertRestartedOnStable();
    }

    private void assertNothingRestartsFrom(RolloutStatus stored) {
        scenario.operator.replaceRollout(stored);

        scenario.run(Duration.ofSeconds(20));
        scenario.network.delete("gold-0", true);
        scenario.run(Duration.ofSeconds(20));

        assertThat(scenario.network.names()).allMatch(name -> scenario.network.starts(name) == 1);
        assertThat(FailureTest.condition(scenario, "RolloutComplete").getMessage()).endsWith("has not happened");
    }

    private void restart() {
        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.tick();
        scenario.runUntil(Duration.ofMinutes(5), _ -> scenario.rollout().completedAt() != null);
    }

    private void assertRestartedOnStable() {
        assertThat(scenario.network.nodes())
                .allMatch(node -> !node.restartWanted && node.running.equals(Revision.of(FOUR).id()));
        assertThat(FailureTest.condition(scenario, "RolloutComplete").getReason()).isEqualTo("RolledBack");
        assertThat(scenario.status().failedRevision()).isEqualTo(Revision.of(scenario.spec()).id());
        assertThat(scenario.operator.violations()).isEmpty();
    }
}
