package io.timecoin.node.peers.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathMonitorTest {
    /** Each sample is the number of retries, followed by + if an acknowledgement has arrived. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "lost data, 2+ 3 4 4 4 4, 5",
        "lost keepalive probes, 0 0 0 0 1 2 3 4 5, 8",
        "a long retransmission timeout, 0+ 0 1 1 1 1 1 1 2, 8",
        "an idle connection, 0 0 0 0 0 0 0 0, -1",
        "a short outage and another, 1 2 3 4 0+ 1 2 3 4 0+, -1",
        "a zero window with one lost probe, 0+ 0 1 1 1 1 1 1 1 1 0+, -1",
        "a full receiver that answers each retransmission, 3+ 4+ 4 4 4 4 4 4 5+ 5 5 5 5 5 5, -1",
    })
    void aPathIsDeadOnlyAfterSeveralRetriesWithoutAnyAnswer(String situation, String samples, int firstDead) {
        PathMonitor monitor = new PathMonitor();
        List<Boolean> verdicts = new ArrayList<>();

        for (String sample : samples.split(" ", -1)) {
            verdicts.add(monitor.check(Integer.parseInt(sample.replace("+", "")), sample.endsWith("+")));
        }

        assertThat(verdicts.indexOf(true)).as(situation).isEqualTo(firstDead);
    }

    @Test
    void aPathIsSuspectFromTheSecondSilentCheckUntilAnAnswer() {
        PathMonitor monitor = new PathMonitor();
        List<Boolean> suspect = new ArrayList<>();

        for (boolean acknowledged : List.of(false, false, true)) {
            assertThat(monitor.check(1, acknowledged)).isFalse();
            suspect.add(monitor.isSuspect());
        }

        assertThat(suspect).containsExactly(false, true, false);
    }
}
