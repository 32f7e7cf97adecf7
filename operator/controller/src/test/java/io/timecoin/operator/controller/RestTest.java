package io.timecoin.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A network that is as it should be is looked at as often as its chain can have something to tell. */
class RestTest {
    @ParameterizedTest
    @CsvSource({"PT1S, PT5S", "PT2S, PT10S", "PT10S, PT15S", "PT10M, PT15S"})
    void theNextLookFollowsTheBlocks(Duration blockInterval, Duration next) {
        assertThat(RequeueDelays.idle(blockInterval)).isEqualTo(next);
    }
}
