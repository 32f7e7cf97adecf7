package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import java.time.Duration;
import java.time.Instant;

/** Under {@code rollout.paused}, and while the network sleeps: nothing is replaced, deadlines stand still, status shows the plan. */
final class PausedRollout {
    private PausedRollout() {}

    static Transition hold(RolloutPass pass) {
        return pass.active().isEmpty() && !pass.isRolloutDue()
                ? RolloutEnd.settle(pass)
                : hold(pass, "spec.rollout.paused to become false", false);
    }

    /** Nobody is there who could be told of a rollout that is complete. */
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

    /** Goes on: what time the hold took is added to every deadline. */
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
