package io.timecoin.timenet.command;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.pass.Promotions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How long a command waits for a rollout or for scaling.
 *
 * @param isFixed whether the user chose the time; otherwise the command also waits for the rollout's own deadlines, which
 *     lie further ahead with long block intervals or a genesis in the future, for its soak, and for each step of scaling
 */
record WaitLimit(Duration time, boolean isFixed) {

    static final WaitLimit DEFAULT = new WaitLimit(Duration.ofMinutes(30), false);

    /** Time for the platform to notice that a deadline has passed, and to set the next one. */
    private static final Duration AFTER_DEADLINE = Duration.ofMinutes(1);

    /** A step of scaling takes up to four blocks, of ten minutes by default. */
    private static final Duration SCALING_STEP = Duration.ofHours(1);

    /** When to give up, given when it would have been before this status was seen. */
    Instant end(Instant before, TimeNetworkStatus status) {
        Optional<Instant> rollout =
                Optional.ofNullable(status.rollout())
                        .map(RolloutStatus::deadlineAt)
                        .map(deadline -> deadline.plus(AFTER_DEADLINE));
        Optional<Instant> scaling =
                Optional.ofNullable(status.scaling()).map(step -> step.since().plus(SCALING_STEP));
        Optional<Instant> soak =
                Optional.ofNullable(status.rollout())
                        .flatMap(Promotions::hold)
                        .map(hold -> hold.soakUntil().plus(AFTER_DEADLINE));
        return Stream.of(rollout, scaling, soak)
                .flatMap(Optional::stream)
                .filter(later -> !isFixed && later.isAfter(before))
                .max(Comparator.naturalOrder())
                .orElse(before);
    }
}
