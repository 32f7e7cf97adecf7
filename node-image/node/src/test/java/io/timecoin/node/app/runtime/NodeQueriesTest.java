package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.rpc.http.HttpLimits;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeQueriesTest {
    @ParameterizedTest
    @CsvSource({
        "PT2S, PT2S, PT5S",
        "PT1M, PT2S, PT5S",
        "PT5M, PT6S, PT8S",
        "PT10M, PT12S, PT14S",
        "PT1H, PT12S, PT14S"
    })
    void aCallWaitsLongerWhereBlocksAreLarger(
            Duration blockInterval, Duration timeout, Duration httpTimeout) {
        assertThat(NodeQueries.callTimeout(blockInterval)).isEqualTo(timeout);
        assertThat(HttpLimits.DEFAULT.allowingCallsOf(timeout).answerTimeout())
                .isEqualTo(httpTimeout);
    }
}
