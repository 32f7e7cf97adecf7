package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.FailureAction;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Obstacle;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.reconcile.Scopes;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.text.RolloutText;
import java.util.List;
import java.util.stream.Stream;

/**
 * Handles a failed rollout (rollout-reference.md, Failures).
 *
 * <ol>
 *   <li>Its revision is not retried.
 *   <li>A failed rollback stops, and so does a first rollout, which has nothing to roll back to.
 *   <li>The rollout pauses with {@code onFailure: Pause}, or if it timed out without a known fault.
 *   <li>A rollout that fails before its waves ends at once, and restarts no live masternode.
 *   <li>Otherwise the upgraded masternodes roll back to the stable revision, all at once if the chain has halted.
 * </ol>
 */
final class RolloutFailureHandler {
    private RolloutFailureHandler() {}

    static Transition handle(ReconcileContext context, Transition.Fail fail) {
        return context.isRollback()
                ? handleRollback(context, fail.cause())
                : handleRollout(context, fail);
    }

    private static Transition handleRollout(ReconcileContext context, Transition.Fail fail) {
        RolloutStatus rollout = context.current();
        Obstacle cause = fail.cause();
        context.change(
                next -> next.failure(cause.message()).failedMasternodes(cause.masternodes()));
        context.changeHistory(history -> history.withFailed(rollout.revision()));
        String where =
                rollout.wave() == 0
                        ? "before its first wave"
                        : "in wave %d of %d".formatted(rollout.wave(), rollout.waves());
        context.emit(
                EventReason.ROLLOUT_FAILED,
                "%s failed %s: %s".formatted(RolloutText.change(rollout), where, cause.message()));
        boolean canReturn =
                context.stable()
                        .filter(stable -> !stable.id().equals(rollout.revision()))
                        .isPresent();
        boolean pause = context.input().spec().rollout().onFailure() == FailureAction.PAUSE;
        // Masternodes that an earlier rollout moved are not restarted for a change that never
        // reached them.
        boolean isBeforeWaves = context.phase() instanceof RolloutPhase.BeforeWaves;
        List<Masternode> moved = context.network().masternodes(Scopes.current(context)::runsChange);
        boolean leavesAlone =
                isBeforeWaves
                        && !moved.isEmpty()
                        && moved.stream().allMatch(context.network()::isLive);
        if (fail.onlyUnknown() || ((pause || leavesAlone) && canReturn)) {
            RolloutEnd.end(context, RolloutStep.PAUSED, RolloutOutcome.PAUSED);
            context.emit(
                    EventReason.ROLLOUT_PAUSED,
                    "the rollout is stopped until the spec changes; set rollout.restartAt to retry");
            return new Transition.Wait();
        }
        if (!canReturn) {
            return RolloutEnd.end(context, RolloutStep.FAILED, RolloutOutcome.FAILED);
        }
        if (isBeforeWaves && moved.isEmpty()) {
            return RolloutEnd.end(context, RolloutStep.ROLLED_BACK, RolloutOutcome.ROLLED_BACK);
        }
        beginRollback(context);
        return new Transition.NextWave();
    }

    /** Turns the last rollout, which may have ended, into a rollback. */
    static void beginRollback(ReconcileContext context) {
        RolloutStrategy strategy =
                context.input().isHalted() ? RolloutStrategy.ALL_AT_ONCE : RolloutStrategy.PARALLEL;
        List<String> excused =
                LostMasternodes.excusedFromRollback(context, context.rollout().orElseThrow());
        context.change(next ->
                next.step(RolloutStep.ROLLING_BACK)
                        .excused(excused)
                        .strategy(strategy)
                        .wave(0)
                        .waves(0)
                        .upgrading(List.of())
                        .deadlineAt(null)
                        .pausedAt(null)
                        .completedAt(null));
    }

    private static Transition handleRollback(ReconcileContext context, Obstacle cause) {
        String reason = cause.message();
        String image = context.target().image();
        String both = context.current().failure() + "; then the rollback failed: " + reason;
        List<String> failed =
                Stream.concat(
                                context.current().failedMasternodes().stream(),
                                cause.masternodes().stream())
                        .distinct()
                        .toList();
        context.change(next -> next.failure(both).failedMasternodes(failed));
        RolloutEnd.end(context, RolloutStep.FAILED, RolloutOutcome.FAILED);
        context.emit(
                EventReason.ROLLBACK_FAILED,
                "%s could not be restored: %s".formatted(image, reason));
        return new Transition.Wait();
    }
}
