package io.timecoin.node.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CadenceTest {
    @ParameterizedTest
    @CsvSource({"1000, 30000", "31040, 29960", "30999, 30001", "16000, 15000", "16001, 44999", "-9000, 40000"})
    void theNextTimeIsAMultipleWithinHalfAnIntervalOfOneInterval(long now, long delay) {
        Cadence cadence = new Cadence(1_000, Duration.ofSeconds(30));

        assertThat(cadence.untilNext(Instant.ofEpochMilli(now))).hasMillis(delay);
    }
}
