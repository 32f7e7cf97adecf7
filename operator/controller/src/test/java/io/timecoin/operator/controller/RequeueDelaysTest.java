package io.timecoin.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requeue delay of a healthy network follows its block interval. */
class RequeueDelaysTest {
    @ParameterizedTest
    @CsvSource({"PT1S, PT5S", "PT2S, PT10S", "PT10S, PT15S", "PT10M, PT15S"})
    void idleDelayFollowsTheBlockInterval(Duration blockInterval, Duration next) {
        assertThat(RequeueDelays.idle(blockInterval)).isEqualTo(next);
    }
}
