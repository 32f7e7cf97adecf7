package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class DiskTrendTest {
    private static final long HOUR = 3_600;
    private static final long GIGABYTE = 1_000_000_000;
    private static final long FREE = 5 * GIGABYTE;

    private final DiskTrend trend = new DiskTrend();
    private long second;

    @Test
    void thereIsNoRateBeforeAnHourHasPassed() {
        observeUntil(HOUR - 10, at -> 500 * at);
        assertThat(trend.bytesPerSecond(FREE)).isEmpty();

        observeUntil(HOUR, at -> 500 * at);
        assertThat(trend.bytesPerSecond(FREE)).hasValue(500);
    }

    @Test
    void oneJumpNeverChangesTheRate() {
        for (long jump = 5; jump < 3 * HOUR; jump += 600) {
            DiskTrend jumping = new DiskTrend();
            for (long at = 0; at <= 6 * HOUR; at += 600) {
                jumping.add(Duration.ofSeconds(at), 500 * at + (at > jump ? 20 * GIGABYTE : 0));
                assertThat(jumping.bytesPerSecond(FREE).orElse(500))
                        .as("at %d s, with a jump at %d s", at, jump)
                        .isEqualTo(500);
            }
        }
    }

    @Test
    void aLogThatIsTruncatedEveryFewHoursHardlyCounts() {
        observeUntil(24 * HOUR, at -> 500 * at + 2_000 * (at % (3 * HOUR)));

        assertThat(trend.bytesPerSecond(FREE).orElseThrow()).isBetween(400.0, 600.0);
    }

    @Test
    void onlyTheLastDayCounts() {
        observeUntil(72 * HOUR, at -> 9_000 * at);
        observeUntil(96 * HOUR, at -> 9_000 * 72 * HOUR + 500 * (at - 72 * HOUR));

        assertThat(trend.bytesPerSecond(FREE)).hasValue(500);
    }

    @Test
    void aSurgeCountsAfterAnHourIfItFillsTheDiskWithinADay() {
        observeUntil(24 * HOUR, at -> 500 * at);
        observeUntil(25 * HOUR, at -> 500 * 24 * HOUR + 600_000 * (at - 24 * HOUR));

        assertThat(trend.bytesPerSecond(FREE)).hasValue(600_000);
        assertThat(trend.bytesPerSecond(60 * GIGABYTE)).hasValue(500);
    }

    @Test
    void aFileSystemThatEmptiesDoesNotFill() {
        observeUntil(HOUR, at -> GIGABYTE - 500 * at);

        assertThat(trend.bytesPerSecond(FREE)).hasValue(0);
    }

    private void observeUntil(long end, LongUnaryOperator used) {
        for (; second <= end; second += 10) {
            trend.add(Duration.ofSeconds(second), used.applyAsLong(second));
        }
    }
}
