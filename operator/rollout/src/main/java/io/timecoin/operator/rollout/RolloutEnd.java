package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.RevisionHistory;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.text.MessageText;
import io.timecoin.operator.rollout.text.RolloutText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Ends a rollout, records it in the history, and finalizes the upgrade on the nodes. */
final class RolloutEnd {
    /** How long {@code POST /finalize} is repeated, because no response confirms that every node received it. */
    private static final Duration FINALIZE_FOR = Duration.ofSeconds(10);

    private RolloutEnd() {}

    static Transition complete(ReconcileContext context) {
        RolloutStatus rollout = context.current();
        context.change(next -> next.failure(null).failedMasternodes(List.of()));
        end(context, RolloutStep.COMPLETE, RolloutOutcome.COMPLETE);
        context.changeHistory(history ->
                history.withStable(
                        Revision.of(rollout.revision(), rollout.image()), context.input()));
        context.emit(
                EventReason.ROLLOUT_COMPLETE,
                "%s runs on %s after %s in %s; %s missed"
                        .formatted(
                                rollout.image(),
                                MessageText.count(
                                        context.network().masternodes().size(), "masternode"),
                                MessageText.count(rollout.wave(), "wave"),
                                MessageText.of(
                                        Duration.between(rollout.startedAt(), context.now())),
                                MessageText.count(rollout.missedSlots(), "slot")));
        return new Transition.Wait();
    }

    static Transition rolledBack(ReconcileContext context) {
        RolloutStatus rollout = context.current();
        String restored = context.target().image();
        end(context, RolloutStep.ROLLED_BACK, RolloutOutcome.ROLLED_BACK);
        context.emit(
                EventReason.ROLLED_BACK,
                "%s runs again; %s".formatted(restored, RolloutText.failure(rollout)));
        return new Transition.Wait();
    }

    /** Ends the rollout in progress; nothing more happens until the spec changes. */
    static Transition end(ReconcileContext context, RolloutStep step, RolloutOutcome outcome) {
        context.change(next ->
                next.step(step)
                        .upgrading(List.of())
                        .waitingFor(null)
                        .awaitedMasternodes(List.of())
                        .passes(0)
                        .sampledAt(null)
                        .baseline(null)
                        .gates(List.of())
                        .deadlineAt(null)
                        .completedAt(context.now()));
        context.rollout().map(ended -> record(context, ended, outcome)).ifPresent(context::record);
        return new Transition.Wait();
    }

    /** Runs between rollouts: finalizes a just completed one, and clears a failed revision that left the spec. */
    static Transition settle(ReconcileContext context) {
        String desired = context.input().desired().id();
        if (context.history().failed().filter(failed -> !failed.equals(desired)).isPresent()) {
            context.changeHistory(RevisionHistory::withoutFailed);
        }
        context.rollout()
                .filter(last -> last.step() == RolloutStep.COMPLETE && last.finalizedAt() == null)
                .ifPresent(last -> finalize(context, last));
        return new Transition.Wait();
    }

    private static void finalize(ReconcileContext context, RolloutStatus rollout) {
        Instant completed = Optional.ofNullable(rollout.completedAt()).orElse(rollout.startedAt());
        if (!context.now().isBefore(completed.plus(FINALIZE_FOR))) {
            context.change(next -> next.finalizedAt(context.now()));
        }
        context.network()
                .masternodes()
                .forEach(one -> context.addAction(new Action.FinalizeUpgrade(one.name())));
    }

    static RolloutRecord record(
            ReconcileContext context, RolloutStatus ended, RolloutOutcome outcome) {
        Duration took = Duration.between(ended.startedAt(), context.now());
        return new RolloutRecord(
                ended.revision(),
                ended.image(),
                outcome,
                ended.failure(),
                ended.startedAt(),
                TimeSpan.ofSeconds(Math.max(0, took.toSeconds())),
                ended.wave(),
                ended.missedSlots());
    }
}
