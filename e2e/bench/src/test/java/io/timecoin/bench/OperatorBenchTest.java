package io.timecoin.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.timecoin.timenet.kubernetes.ClusterOperator;
import org.junit.jupiter.api.Test;

class OperatorBenchTest {
    @Test
    void aStartLastsFromTheProcessToTheOpenPort() {
        ClusterOperator.Replica replica =
                new ClusterOperator.Replica(
                        """
                        process_uptime_seconds 9.5
                        process_start_time_seconds 1.7975988E9
                        """,
                        """
                        {"timestamp":"2026-12-18T13:00:01.5Z","message":"Starting operator."}
                        {"timestamp":"2026-12-18T13:00:02.25Z","message":"started in 2.1s. Listening on: http://0.0.0.0:8080"}
                        """);

        assertThat(OperatorBench.secondsToReady(replica)).isCloseTo(2.25, within(0.001));
    }
}
