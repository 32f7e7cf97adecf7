package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.TimeSpan;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.pass.Action;
import io.timecoin.operator.rollout.pass.EventReason;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import io.timecoin.operator.rollout.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Ends a rollout, records it in the history, and finalizes the upgrade on the nodes. */
final class RolloutEnd {
    /** How long {@code POST /finalize} is repeated, because no response confirms that every node received it. */
    private static final Duration FINALIZE_FOR = Duration.ofSeconds(10);

    private RolloutEnd() {}

    static Transition complete(RolloutPass pass) {
        RolloutStatus rollout = pass.current();
        pass.change(next -> next.failure(null));
        end(pass, RolloutStep.COMPLETE, RolloutOutcome.COMPLETE);
        pass.stable(Revision.of(rollout.revision(), rollout.image()));
        pass.tell(
                EventReason.ROLLOUT_COMPLETE,
                "%s runs on %s after %s in %s; %s missed"
                        .formatted(
                                rollout.image(),
                                Words.count(pass.network().masternodes().size(), "masternode"),
                                Words.count(rollout.wave(), "wave"),
                                Words.of(Duration.between(rollout.startedAt(), pass.now())),
                                Words.count(rollout.missedSlots(), "slot")));
        return new Transition.Wait();
    }

    static Transition rolledBack(RolloutPass pass) {
        RolloutStatus rollout = pass.current();
        String restored = pass.target().image();
        end(pass, RolloutStep.ROLLED_BACK, RolloutOutcome.ROLLED_BACK);
        pass.tell(
                EventReason.ROLLED_BACK,
                "%s runs again; %s failed: %s"
                        .formatted(restored, rollout.image(), rollout.failure()));
        return new Transition.Wait();
    }

    /** Ends the rollout in progress; nothing more happens until the spec changes. */
    static Transition end(RolloutPass pass, RolloutStep step, RolloutOutcome outcome) {
        pass.change(next ->
                next.step(step)
                        .upgrading(List.of())
                        .waitingFor(null)
                        .passes(0)
                        .sampledAt(null)
                        .baseline(null)
                        .gates(List.of())
                        .deadlineAt(null)
                        .completedAt(pass.now()));
        pass.rollout().map(ended -> record(pass, ended, outcome)).ifPresent(pass::record);
        return new Transition.Wait();
    }

    /** Runs between rollouts: finalizes a just completed one, and clears a failed revision that left the spec. */
    static Transition settle(RolloutPass pass) {
        String desired = pass.input().desired().id();
        if (pass.failedRevision().filter(failed -> !failed.equals(desired)).isPresent()) {
            pass.forgetFailure();
        }
        pass.rollout()
                .filter(last -> last.step() == RolloutStep.COMPLETE && last.finalizedAt() == null)
                .ifPresent(last -> finalize(pass, last));
        return new Transition.Wait();
    }

    private static void finalize(RolloutPass pass, RolloutStatus rollout) {
        Instant completed = Optional.ofNullable(rollout.completedAt()).orElse(rollout.startedAt());
        if (!pass.now().isBefore(completed.plus(FINALIZE_FOR))) {
            pass.change(next -> next.finalizedAt(pass.now()));
        }
        pass.network()
                .masternodes()
                .forEach(one -> pass.act(new Action.FinalizeUpgrade(one.name())));
    }

    static RolloutRecord record(RolloutPass pass, RolloutStatus ended, RolloutOutcome outcome) {
        Duration took = Duration.between(ended.startedAt(), pass.now());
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
