package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.CheckJobStage;
import io.timecoin.crds.v1alpha1.status.CheckJobStatus;
import io.timecoin.crds.v1alpha1.status.CheckJobStep;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.CheckJobResult;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the user's own check runs, and what its results do. The operator restarts between any two reconciles. */
class CheckJobTest {
    private static final CheckJobResult PASSES = new CheckJobResult.Exited(0, "all is well");
    private static final CheckJobResult FAILS = new CheckJobResult.Exited(1, "the shop cannot pay");

    private final Scenario scenario =
            Scenario.running(
                    Networks.edit(
                            Networks.spec(Networks.FOUR),
                            tree -> tree.withObject("/rollout/gates/job").put("cronJob", "smoke")));
    private final FakeUserChecks platform = scenario.operator.userChecks;

    @Test
    void runsAfterTheFirstWaveAndAtTheEnd() {
        List<Long> upgraded = new ArrayList<>();
        platform.job =
                Optional.of(run -> {
                    assertThat(scenario.network.revisionOf(run.masternode())).isEqualTo(scenario.revision());
                    upgraded.add(upgraded());
                    return PASSES;
                });
        upgrade().runUntil(RolloutStep.COMPLETE);

        assertThat(upgraded).containsExactly(1L, 4L);
        assertThat(platform.runs)
                .map(CheckJobStatus::stage)
                .containsExactly(CheckJobStage.FIRST_WAVE, CheckJobStage.FINAL);
        assertThat(job().message()).isEqualTo("all is well");
    }

    @ParameterizedTest
    @CsvSource({"FIRST_WAVE, 1", "FINAL, 4"})
    void exitCodeOneRollsBackAndTheRollbackRunsNoCheck(CheckJobStage stage, long reached) {
        platform.job = Optional.of(run -> run.stage() == stage ? FAILS : PASSES);
        upgrade().runUntil(RolloutStep.ROLLING_BACK);
        assertThat(upgraded()).isEqualTo(reached);
        List<CheckJobStatus> before = List.copyOf(platform.runs);
        scenario.runUntil(RolloutStep.ROLLED_BACK);

        assertThat(scenario.rollout().failure()).startsWith("job: ").endsWith("the shop cannot pay");
        assertThat(platform.runs).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anyOtherResultHoldsBeyondTheDeadlineAndIsRepeated(boolean hasExited) {
        answer(hasExited ? new CheckJobResult.Exited(2, "no data") : new CheckJobResult.NoVerdict("no data"));
        upgrade().run(Duration.ofMinutes(15));
        Condition held = ConditionType.ROLLOUT_COMPLETE.findIn(scenario.status()).orElseThrow();
        assertThat(held.getReason()).isEqualTo("CheckInconclusive");
        assertThat(held.getMessage()).contains("no data");
        assertThat(upgraded()).isOne();
        assertThat(platform.runs).hasSizeBetween(5, 15);
        assertThat(scenario.eventMessages(EventReason.CHECK_INCONCLUSIVE)).hasSize(1);

        answer(PASSES);
        scenario.runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void removingTheCheckEndsItsHold() {
        answer(new CheckJobResult.Pending());
        upgrade().run(Duration.ofMinutes(15));
        assertThat(platform.runs).hasSize(1);

        scenario.edit(tree -> tree.withObject("/rollout/gates").remove("job")).runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void runsAfterTheSoakAndBeforeAPromotion() {
        answer(PASSES);
        scenario.edit(
                tree -> tree.withObject("/rollout").put("canary", 2).put("soak", "5m").put("promotion", "Manual"));
        upgrade().runUntil(Duration.ofMinutes(10), _ -> !platform.runs.isEmpty());
        assertThat(platform.runs.getFirst().since())
                .isAfterOrEqualTo(Objects.requireNonNull(scenario.rollout().hold()).soakUntil());

        scenario.run(Duration.ofSeconds(5));
        assertThat(job().step()).isEqualTo(CheckJobStep.PASSED);
        assertThat(ConditionType.ROLLOUT_COMPLETE.findIn(scenario.status()).orElseThrow().getReason())
                .isEqualTo("AwaitingPromotion");
        assertThat(upgraded()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRunWhoseMasternodeWasEvictedOrRebootedFailsNothing(boolean isReboot) {
        answer(new CheckJobResult.Pending());
        upgrade().runUntil(Duration.ofMinutes(5), _ -> !platform.runs.isEmpty());
        CheckJobStatus first = job();
        if (isReboot) {
            scenario.network.endReboot(first.masternode());
        } else {
            scenario.network.start(first.masternode());
        }
        platform.job = Optional.of(run -> run.equals(first) ? FAILS : PASSES);

        scenario.runUntil(RolloutStep.COMPLETE);
    }

    @Test
    void aReturnToAnEarlierImageSkipsIt() {
        String earlier = scenario.spec().image();
        answer(PASSES);
        upgrade().runUntil(RolloutStep.COMPLETE);
        answer(FAILS);

        scenario.upgrade(earlier, Behaviour.GOOD).runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.rollout().job()).isNull();
    }

    @Test
    void theCureOfAHaltSkipsIt() {
        answer(FAILS);
        String stable = scenario.revision();
        scenario.network.names().forEach(name -> scenario.network.crashOn(name, stable::equals));
        scenario.run(Duration.ofMinutes(3));

        upgrade().runUntil(RolloutStep.COMPLETE);
        assertThat(platform.runs).isEmpty();
        assertThat(scenario.eventMessages(EventReason.CHECK_SKIPPED)).singleElement().asString().contains("cure");
    }

    @Test
    void aPlatformWithoutJobsSaysThatItSkipsIt() {
        upgrade().runUntil(RolloutStep.COMPLETE);

        assertThat(job().step()).isEqualTo(CheckJobStep.SKIPPED);
        assertThat(scenario.eventMessages(EventReason.CHECK_SKIPPED))
                .isNotEmpty()
                .allMatch(message -> message.endsWith("a local network runs no Jobs"));
    }

    private void answer(CheckJobResult result) {
        platform.job = Optional.of(_ -> result);
    }

    private Scenario upgrade() {
        return scenario.upgrade("time-node:2", Behaviour.GOOD);
    }

    private CheckJobStatus job() {
        return Objects.requireNonNull(scenario.rollout().job());
    }

    private long upgraded() {
        return scenario.network.names().stream()
                .filter(name -> scenario.network.revisionOf(name).equals(scenario.revision()))
                .count();
    }
}
