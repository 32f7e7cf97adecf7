package io.timecoin.node.app.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * Estimates how fast a file system fills, as the median of the slopes between all pairs of samples (Theil–Sen). A
 * compaction, a snapshot or another program's download moves the used space by days of growth at once, and would
 * dominate a mean. Not thread-safe.
 */
final class DiskTrend {
    private static final Duration SPACING = Duration.ofMinutes(10);

    /** A day of samples, so that the rate covers the busy and the quiet hours. */
    private static final int MAX_SAMPLES = 145;

    /** An hour of samples; a shorter time shows mostly the start of the store. */
    private static final int MIN_SAMPLES = 7;

    /** A surge that would fill the disk within this time is not averaged with the day before it. */
    private static final Duration SURGE_NOTICE = Duration.ofDays(1);

    private final List<Sample> samples = new ArrayList<>();
    private OptionalDouble bytesPerSecond = OptionalDouble.empty();
    private double ofLastHour;

    private record Sample(Duration at, long usedBytes) {
        double slopeTo(Sample later) {
            return (double) (later.usedBytes - usedBytes) / later.at.minus(at).toSeconds();
        }
    }

    /**
     * Records the used space, unless the last sample is recent.
     *
     * @param at a monotonic time
     */
    void add(Duration at, long usedBytes) {
        if (!samples.isEmpty() && at.minus(samples.getLast().at()).compareTo(SPACING) < 0) {
            return;
        }
        samples.add(new Sample(at, usedBytes));
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
        if (samples.size() >= MIN_SAMPLES) {
            bytesPerSecond = OptionalDouble.of(Math.max(0, typicalSlope(samples)));
            ofLastHour = typicalSlope(samples.subList(samples.size() - MIN_SAMPLES, samples.size()));
        }
    }

    /**
     * Returns the rate of the last day, or of the last hour if that is higher and leaves less than a day. It is 0 for a
     * file system that empties, and empty while there are too few samples.
     */
    OptionalDouble bytesPerSecond(long freeBytes) {
        return bytesPerSecond.isPresent() && ofLastHour * SURGE_NOTICE.toSeconds() > freeBytes
                ? OptionalDouble.of(Math.max(ofLastHour, bytesPerSecond.getAsDouble()))
                : bytesPerSecond;
    }

    private static double typicalSlope(List<Sample> samples) {
        double[] slopes =
                IntStream.range(0, samples.size())
                        .boxed()
                        .flatMapToDouble(first ->
                                samples.subList(first + 1, samples.size()).stream()
                                        .mapToDouble(samples.get(first)::slopeTo))
                        .sorted()
                        .toArray();
        // Just below the median, because one jump can lie within n²/4 pairs, slightly over half.
        int most = samples.size() * samples.size() / 4;
        return slopes[slopes.length - most - 1];
    }
}
