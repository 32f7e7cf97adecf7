package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import java.time.Duration;
import java.time.Instant;

/**
 * Suspends a rollout under {@code rollout.paused}, during hibernation, and before its maintenance window opens. No
 * masternode is replaced, deadlines are suspended, and the status shows the plan.
 */
final class PausedRollout {
    private PausedRollout() {}

    static Transition hold(RolloutPass pass) {
        return pass.active().isEmpty() && !pass.isRolloutDue()
                ? RolloutEnd.settle(pass)
                : hold(pass, "spec.rollout.paused to become false", false);
    }

    /** Suspends the rollout during hibernation. A completed one is not finalized, because no node is running. */
    static Transition sleep(RolloutPass pass) {
        return hold(pass, "the network to resume", pass.stable().isPresent());
    }

    private static Transition hold(RolloutPass pass, String what, boolean resumes) {
        pass.plan(Prospect.of(pass, resumes).waves());
        if (pass.active().isEmpty()) {
            return new Transition.Wait();
        }
        Instant since = pass.current().pausedAt();
        pass.change(
                next -> next.pausedAt(since == null ? pass.now() : since).passes(0).baseline(null));
        return pass.waitFor(what);
    }

    /** Resumes the rollout, and extends every deadline by the duration of the pause. */
    static void release(RolloutPass pass) {
        RolloutStatus rollout = pass.current();
        Instant since = rollout.pausedAt();
        if (since == null) {
            return;
        }
        Duration held = Duration.between(since, pass.now());
        CanaryHold.postpone(pass, held);
        Instant wave = rollout.waveStartedAt();
        Instant deadline = rollout.deadlineAt();
        pass.change(next ->
                next.pausedAt(null)
                        .waveStartedAt(wave == null ? null : wave.plus(held))
                        .deadlineAt(deadline == null ? null : deadline.plus(held)));
    }
}
