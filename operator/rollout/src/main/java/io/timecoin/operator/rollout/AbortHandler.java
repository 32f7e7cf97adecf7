package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.text.RolloutText;
import java.util.Optional;

/** Acts on the annotation that aborts a rollout (rollout-reference.md, Abort a rollout). */
final class AbortHandler {
    private static final String CAUSE = "aborted by the annotation " + AbortAnnotation.ANNOTATION;

    private AbortHandler() {}

    /** Turns the rollout into a rollback, or emits the refusal. The status then holds the result, not the annotation. */
    static void handle(ReconcileContext context) {
        Optional<RolloutStatus> last = context.rollout();
        if (last.isEmpty()) {
            return;
        }
        String value = context.input().annotations().get(AbortAnnotation.ANNOTATION);
        context.change(next -> next.staleAbort(value));
        if (value == null
                || !AbortAnnotation.isPending(last.get(), context.input().annotations())) {
            return;
        }
        Optional<String> refusal =
                Promotions.names(last.get(), value)
                        ? AbortAnnotation.refusal(context.input().previous())
                        : Optional.of(
                                "the revision of the last rollout is " + last.get().revision());
        refusal.ifPresentOrElse(
                reason ->
                        context.emit(
                                EventReason.ABORT_REFUSED,
                                "%s: %s is ignored: %s"
                                        .formatted(AbortAnnotation.ANNOTATION, value, reason)),
                () -> abort(context, last.get()));
    }

    private static void abort(ReconcileContext context, RolloutStatus rollout) {
        boolean isRollingBack = context.active().isPresent() && context.isRollback();
        String failure = rollout.failure();
        String cause = failure == null ? CAUSE : CAUSE + " after a failure: " + failure;
        context.change(next ->
                next.abortedAt(context.now())
                        .failure(rollout.abortedAt() == null ? cause : failure));
        context.changeHistory(history -> history.withFailed(rollout.revision()));
        if (!isRollingBack) {
            RolloutFailureHandler.beginRollback(context);
        }
        context.emit(
                EventReason.ROLLOUT_ABORTED,
                "%s is aborted; the masternodes return to the stable revision of %s"
                        .formatted(RolloutText.change(rollout), context.target().image()));
    }
}
