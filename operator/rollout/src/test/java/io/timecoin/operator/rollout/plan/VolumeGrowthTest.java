package io.timecoin.operator.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.DiskSpace;
import io.timecoin.operator.rollout.network.DiskUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeGrowthTest {
    private static final long GIB = 1L << 30;
    private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");
    private static final long DAY = Duration.ofDays(1).toSeconds();

    @ParameterizedTest
    @CsvSource({
        "21, 0, 500, 100",
        "19, 0, 500, 200",
        "19, 0, 150, 150",
        "19, 0, 100, 100",
        "19, 0, 50, 100",
        "43, 2, 500, 100",
        "41, 2, 500, 200",
        "51, 900, 500, 100"
    })
    void aVolumeThatIsShortOfSpaceDoublesUpToTheLimit(long free, long perDay, long max, long size) {
        VolumeGrowth decision =
                new VolumeGrowth.Volume(100 * GIB, max * GIB, Optional.empty())
                        .decide(disk(100 * GIB, free * GIB, GIB, perDay * GIB / DAY), START);

        assertThat(decision instanceof VolumeGrowth.Grow(long bytes) ? bytes / GIB : 100).isEqualTo(size);
    }

    @Test
    void aChainOfFullBlocksNeverComesNearTheEndOfItsVolume() {
        long rate = 456_000_000_000L / (365 * DAY);

        List<Long> sizes =
                sizesInAYear((capacity, second) -> {
                    long total = capacity / 100 * 95;
                    long data = rate * second;
                    assertThat(data).isLessThan(total / 100 * 85);
                    return disk(total, total - data, data, rate);
                });

        assertThat(sizes).containsExactly(20L, 40L, 80L, 160L, 320L, 640L);
    }

    @Test
    void aVolumeOnALargerSharedFileSystemNeverGrows() {
        assertThat(sizesInAYear((_, _) -> disk(900 * GIB, GIB, 8 * GIB, 0))).isEmpty();
    }

    @Test
    void aFileSystemThatDoesNotFollowItsClaimCausesOneStep() {
        assertThat(sizesInAYear((_, _) -> disk(12 * GIB, 0, 12 * GIB, 0))).containsExactly(20L);
    }

    @Test
    void aNodeThatAlwaysReportsNoSpaceCausesOneStep() {
        assertThat(sizesInAYear((capacity, _) -> disk(capacity, 0, 9 * GIB, 0))).containsExactly(20L);
    }

    @Test
    void aNodeThatReportsAnAbsurdRateCausesOneStep() {
        assertThat(sizesInAYear((capacity, _) -> disk(capacity, capacity - 6 * GIB, 6 * GIB, GIB)))
                .containsExactly(20L);
    }

    @Test
    void figuresAreNotJudgedRightAfterAStep() {
        VolumeGrowth.Volume grown = new VolumeGrowth.Volume(20 * GIB, 99 * GIB, Optional.of(START));
        DiskUsage full = disk(20 * GIB, 0, 20 * GIB, 0);

        assertThat(grown.decide(full, START.plusSeconds(899))).isEqualTo(new VolumeGrowth.NotDue());
        assertThat(grown.decide(full, START.plusSeconds(900))).isEqualTo(new VolumeGrowth.Grow(40 * GIB));
    }

    /** Returns the sizes in GiB that a volume of 10 GiB takes, given its node's report for a capacity and a time. */
    private static List<Long> sizesInAYear(BiFunction<Long, Long, DiskUsage> report) {
        List<Long> sizes = new ArrayList<>();
        VolumeGrowth.Volume volume = new VolumeGrowth.Volume(10 * GIB, 999 * GIB, Optional.empty());
        for (long second = 0; second < 365 * DAY; second += 3_600) {
            Instant now = START.plusSeconds(second);
            if (volume.decide(report.apply(volume.capacityBytes(), second), now)
                    instanceof VolumeGrowth.Grow(long bytes)) {
                sizes.add(bytes / GIB);
                volume = new VolumeGrowth.Volume(bytes, volume.maxBytes(), Optional.of(now));
            }
        }
        return sizes;
    }

    private static DiskUsage disk(long total, long free, long data, long bytesPerSecond) {
        return new DiskUsage(DiskSpace.of(total, free, data, OptionalDouble.of((double) bytesPerSecond)));
    }
}
