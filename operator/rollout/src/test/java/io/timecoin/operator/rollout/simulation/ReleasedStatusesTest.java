package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.ObservedRollout.voters;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.timecoin.crds.v1alpha1.status.HoldStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStep;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No status that a released operator has stored makes the state machine attempt a transition that its phase refuses.
 */
class ReleasedStatusesTest {
    private static final Path COMPLETED = Path.of("src/test/resources/released/rollouts.jsonl");
    private static final JsonMapper JSON = JsonMapper.builder().addModule(new JavaTimeModule()).build();

    /** The fields of {@code status.rollout} that each release has added, which those before it do not store. */
    enum Release {
        V1_1,
        V1_2("gates", "hold", "stalePromotion"),
        V1_3(
                "changes",
                "preflight",
                "onHaltedChain",
                "abortedAt",
                "staleAbort",
                "failedMasternodes",
                "awaitedMasternodes"),
        V1_4("lostMasternodes", "restartRequest"),
        V1_5("servesRestarts"),
        V1_6("proof", "timers", "rebuilds");

        private final String added;

        Release(String... added) {
            this.added = String.join(" ", added);
        }

        RolloutStatus store(RolloutStatus rollout) {
            ObjectNode tree = JSON.valueToTree(rollout);
            Stream.of(values())
                    .filter(later -> later.compareTo(this) > 0)
                    .forEach(later -> tree.remove(List.of(later.added.split(" ", -1))));
            return JSON.convertValue(tree, RolloutStatus.class);
        }
    }

    static List<String> completedRollouts() throws IOException {
        return Files.readAllLines(COMPLETED);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("completedRollouts")
    void anUpgradeFollowsTheRolloutThatAReleaseHasCompleted(String stored) throws JsonProcessingException {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s"));
        rollout.scenario.operator.replaceRollout(JSON.readValue(stored, RolloutStatus.class));
        rollout.scenario.tick();

        assertThat(rollout.upgrade(Behaviour.GOOD).toEnd()).isEqualTo(RolloutStep.COMPLETE);
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void aGoodChangeCompletesFromEveryPhase(Release release) {
        assertThat(takeOverInEveryPhase(release, Behaviour.GOOD)).contains("Preflight", "Wave", "Hold", "Complete");
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void aBadChangeIsRolledBackFromEveryPhase(Release release) {
        assertThat(takeOverInEveryPhase(release, Behaviour.CRASHES)).contains("Wave", "RollbackWave", "RolledBack");
    }

    /** After a downgrade, an operator may have moved on and left behind a preflight or a hold that it does not know. */
    @ParameterizedTest
    @EnumSource(names = {"UPGRADING", "FINAL_GATE", "ROLLING_BACK", "FINAL_GATE_OF_ROLLBACK"})
    void aLeftoverPreflightAndHoldBlockNoStep(RolloutStep step) {
        ObservedRollout rollout = new ObservedRollout(voters(4, "2s")).upgrade(Behaviour.GOOD);
        rollout.scenario.tick();
        rollout.until(() -> !rollout.scenario.rollout().upgrading().isEmpty());
        Instant now = rollout.network.now();
        rollout.scenario.operator.replaceRollout(
                Release.V1_1.store(rollout.scenario.rollout()).toBuilder()
                        .step(step)
                        .upgrading(List.of())
                        .preflight(new PreflightStatus(PreflightStep.RUNNING, List.of("gold"), now, null, null))
                        .hold(new HoldStatus(now, now, null))
                        .build());

        assertThat(rollout.toEnd()).isIn(RolloutStep.COMPLETE, RolloutStep.ROLLED_BACK);
        assertThat(rollout.scenario.operator.violations()).isEmpty();
    }

    /** Stores the status as the release would, once in each phase that the rollout reaches. Returns these phases. */
    private static Set<String> takeOverInEveryPhase(Release release, Behaviour behaviour) {
        ObservedRollout rollout =
                new ObservedRollout(
                                Networks.withRollout(voters(4, "2s"), tree -> tree.put("canary", 1).put("soak", "20s")))
                        .upgrade(behaviour);
        rollout.scenario.everySecond().tick();
        Set<String> phases = new HashSet<>();
        rollout.until(() -> {
            RolloutStatus current = rollout.scenario.rollout();
            if (phases.add(RolloutPhase.of(current).getClass().getSimpleName())) {
                rollout.scenario.operator.replaceRollout(release.store(current));
                rollout.scenario.operator.forgetWhat16DoesNotStore();
            }
            return !RolloutPhase.isActive(current);
        });
        rollout.scenario.tick();
        assertThat(rollout.scenario.operator.violations()).isEmpty();
        return phases;
    }
}
