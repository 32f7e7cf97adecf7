package io.timecoin.timenet.command.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkWaitTest {
    @ParameterizedTest
    @CsvSource({"0, 4, 200", "15, 4, 500", "3600, 4, 1000", "0, 25, 600", "3600, 100, 2200"})
    void longWaitsAndLargeNetworksArePolledLessOften(long seconds, int masternodes, long millis) {
        assertThat(NetworkWait.pollInterval(Duration.ofSeconds(seconds), masternodes)).hasMillis(millis);
    }
}
