package io.timecoin.node.step;

import java.time.Duration;
import java.time.Instant;

/**
 * Schedules a periodic task at multiples of its interval after an origin. Tasks with one origin then share their
 * wake-ups, and those of their receivers. On an idle node, waking up costs more than the work does.
 *
 * @param originMillis Unix time in milliseconds
 */
public record Cadence(long originMillis, Duration interval) {
    /** Returns the delay until the multiple that is nearest to one interval from now. */
    public Duration untilNext(Instant now) {
        long period = interval.toMillis();
        long late = Math.floorMod(now.toEpochMilli() - originMillis, period);
        return Duration.ofMillis(late <= period / 2 ? period - late : 2 * period - late);
    }
}
