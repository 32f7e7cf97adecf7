package io.timecoin.timenet.command.watch;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.reconcile.Promotions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The timeout for a command that waits for a rollout or for scaling.
 *
 * @param isFixed whether the user set it; otherwise it extends to each scaling step, the soak and the rollout's own
 *     deadlines, which are later with long block intervals or a genesis in the future
 */
public record WaitLimit(Duration time, boolean isFixed) {

    public static final WaitLimit DEFAULT = new WaitLimit(Duration.ofMinutes(30), false);

    /** Time for the platform to notice that a deadline has passed, and to set the next one. */
    private static final Duration AFTER_DEADLINE = Duration.ofMinutes(1);

    /** A scaling step takes up to four blocks, of ten minutes each by default. */
    private static final Duration SCALING_STEP = Duration.ofHours(1);

    /** Returns the deadline, extended from {@code before} if this status calls for it. */
    public Instant extendDeadline(Instant before, TimeNetworkStatus status) {
        Optional<Instant> rollout =
                Optional.ofNullable(status.rollout())
                        .map(RolloutStatus::deadlineAt)
                        .map(deadline -> deadline.plus(AFTER_DEADLINE));
        Optional<Instant> scaling = Optional.ofNullable(status.scaling()).map(step -> step.since().plus(SCALING_STEP));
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
