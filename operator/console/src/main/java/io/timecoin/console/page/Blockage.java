package io.timecoin.console.page;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.platform.health.RolloutProgress;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A rollout that cannot continue until somebody acts. The conditions call such a wait in progress until a deadline has
 * passed, which is too late for a user who is watching.
 *
 * @param stopped the masternodes that it waits for, and that a user has stopped
 */
record Blockage(RolloutProgress progress, List<String> stopped) {
    /** Returns the blockage of a network in which a user has stopped these masternodes. */
    static Optional<Blockage> of(HealthSummary health, List<String> stopped) {
        return health.rolloutProgress()
                .filter(_ -> health.phase() == Phase.ROLLING_OUT || health.phase() == Phase.ROLLING_BACK)
                .map(progress -> new Blockage(progress, awaited(progress.rollout(), stopped)))
                .filter(found ->
                        isReported(health)
                                || found.isStoppedAtFinalGate()
                                || awaitsOutage(health, found.progress(), stopped));
    }

    /**
     * The final gate needs every masternode that ran when the rollout began, whichever gate notices its absence first.
     */
    private static List<String> awaited(RolloutStatus rollout, List<String> stopped) {
        return stopped.stream()
                .filter(name ->
                        rollout.awaitedMasternodes().contains(name)
                                || (isAtFinalGate(rollout) && !rollout.excused().contains(name)))
                .toList();
    }

    private static boolean isAtFinalGate(RolloutStatus rollout) {
        return rollout.step() == RolloutStep.FINAL_GATE || rollout.step() == RolloutStep.FINAL_GATE_OF_ROLLBACK;
    }

    private boolean isStoppedAtFinalGate() {
        return isAtFinalGate(progress.rollout()) && !stopped.isEmpty();
    }

    private static boolean isReported(HealthSummary health) {
        return health.unhealthy(ConditionType.ROLLOUT_COMPLETE)
                .filter(condition -> !ConditionReason.IN_PROGRESS.matches(condition))
                .isPresent();
    }

    private static boolean awaitsOutage(HealthSummary health, RolloutProgress progress, List<String> stopped) {
        RolloutStatus rollout = progress.rollout();
        if (progress.stage() == RolloutProgress.Stage.PREFLIGHT) {
            return false;
        }
        // A wave starts a stopped masternode, so one that is stopped at its gates was stopped afterwards.
        boolean awaitsStopped =
                !rollout.gates().isEmpty() && rollout.awaitedMasternodes().stream().anyMatch(stopped::contains);
        List<String> downOutsideWave =
                health.unready().stream().filter(name -> !rollout.upgrading().contains(name)).toList();
        boolean hasNoVoterToSpare =
                health.beyondQuorum() <= 0
                        && health.chain().filter(chain -> chain.live() < chain.members()).isPresent();
        return awaitsStopped
                || rollout.awaitedMasternodes().stream().anyMatch(downOutsideWave::contains)
                || (rollout.upgrading().isEmpty() && hasNoVoterToSpare);
    }

    /** What the rollout waits for, in the operator's words. */
    String cause() {
        return isStoppedAtFinalGate()
                ? "the final gate needs " + MessageText.abbreviate(stopped)
                : Objects.requireNonNullElse(progress.rollout().waitingFor(), "see the conditions");
    }

    /** Whether a condition only repeats the cause. That of a rollback also names the failure. */
    boolean explains(Condition condition) {
        return ConditionType.ROLLOUT_COMPLETE.matches(condition)
                && progress.stage() != RolloutProgress.Stage.ROLLING_BACK;
    }

    Diagnosis diagnosis() {
        String blocked =
                "The %s of %s is blocked"
                        .formatted(progress.isRollback() ? "rollback" : "rollout", progress.rollout().image());
        if (stopped.isEmpty()) {
            return new Diagnosis(
                    blocked + ".", "Blocks and payments continue. Fix the cause below, and it goes on automatically.");
        }
        boolean isOne = stopped.size() == 1;
        return new Diagnosis(
                "%s, because %s %s stopped.".formatted(blocked, MessageText.abbreviate(stopped), isOne ? "is" : "are"),
                "Blocks and payments continue. Start %s, and the waves go on automatically."
                        .formatted(isOne ? "it" : "them"));
    }
}
