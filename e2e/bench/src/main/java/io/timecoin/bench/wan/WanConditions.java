package io.timecoin.bench.wan;

import java.time.Duration;

/**
 * The delay and loss of a {@link Wan}. The constructor throws {@link IllegalArgumentException} for a value out of
 * range.
 *
 * @param roundTrip each direction takes half of it
 * @param lossPercent the chance that a packet is lost, from 0 to 100
 */
public record WanConditions(Duration roundTrip, double lossPercent) {
    /** Far beyond a satellite link; a longer one is a mistaken unit. */
    private static final Duration MAX_ROUND_TRIP = Duration.ofSeconds(10);

    public WanConditions {
        if (!roundTrip.isPositive() || roundTrip.compareTo(MAX_ROUND_TRIP) > 0) {
            throw new IllegalArgumentException(
                    "the round trip must be from 1 to %d ms, not %d"
                            .formatted(MAX_ROUND_TRIP.toMillis(), roundTrip.toMillis()));
        }
        if (Double.isNaN(lossPercent) || lossPercent < 0 || lossPercent > 100) {
            throw new IllegalArgumentException("the loss must be from 0 to 100 percent, not " + lossPercent);
        }
    }
}
