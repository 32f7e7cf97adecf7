package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.FailureAction;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.pass.EventReason;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import java.util.List;

/**
 * Handles a failed rollout (rollouts.md, When it fails).
 *
 * <ol>
 *   <li>Its revision is not retried.
 *   <li>A failed rollback stops, and so does a first rollout, which has nothing to roll back to.
 *   <li>The rollout pauses with {@code onFailure: Pause}, or if it timed out without a known fault.
 *   <li>Otherwise the upgraded masternodes roll back to the stable revision, all at once if the chain has halted.
 * </ol>
 */
final class Failure {
    private Failure() {}

    static Transition of(RolloutPass pass, Transition.Fail fail) {
        return pass.isRollback() ? ofRollback(pass, fail.reason()) : ofRollout(pass, fail);
    }

    private static Transition ofRollout(RolloutPass pass, Transition.Fail fail) {
        RolloutStatus rollout = pass.current();
        pass.change(next -> next.failure(fail.reason()));
        pass.fail(rollout.revision());
        String where =
                rollout.wave() == 0
                        ? "before its first wave"
                        : "in wave %d of %d".formatted(rollout.wave(), rollout.waves());
        pass.tell(
                EventReason.ROLLOUT_FAILED,
                "%s failed %s: %s".formatted(rollout.image(), where, fail.reason()));
        boolean canReturn =
                pass.stable().filter(stable -> !stable.id().equals(rollout.revision())).isPresent();
        boolean pause = pass.input().spec().rollout().onFailure() == FailureAction.PAUSE;
        if (fail.onlyUnknown() || (pause && canReturn)) {
            RolloutEnd.end(pass, RolloutStep.PAUSED, RolloutOutcome.PAUSED);
            pass.tell(
                    EventReason.ROLLOUT_PAUSED,
                    "the rollout is stopped until the spec changes; set rollout.restartAt to retry");
            return new Transition.Wait();
        }
        if (!canReturn) {
            return RolloutEnd.end(pass, RolloutStep.FAILED, RolloutOutcome.FAILED);
        }
        RolloutStrategy strategy =
                pass.input().isHalted() ? RolloutStrategy.ALL_AT_ONCE : RolloutStrategy.PARALLEL;
        pass.change(next ->
                next.step(RolloutStep.ROLLING_BACK)
                        .strategy(strategy)
                        .wave(0)
                        .waves(0)
                        .upgrading(List.of())
                        .deadlineAt(null));
        return new Transition.NextWave();
    }

    private static Transition ofRollback(RolloutPass pass, String reason) {
        String image = pass.target().image();
        String both = pass.current().failure() + "; then the rollback failed: " + reason;
        pass.change(next -> next.failure(both));
        RolloutEnd.end(pass, RolloutStep.FAILED, RolloutOutcome.FAILED);
        pass.tell(
                EventReason.ROLLBACK_FAILED,
                "%s could not be restored: %s".formatted(image, reason));
        return new Transition.Wait();
    }
}
