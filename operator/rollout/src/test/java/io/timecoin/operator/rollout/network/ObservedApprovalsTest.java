package io.timecoin.operator.rollout.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservedApprovalsTest {

    @ParameterizedTest(name = "a witness up for {0} s that saw a probe at {1}")
    @CsvSource({
        "600, '\"2026-11-01T00:07:01Z\"', false",
        "600, '\"2026-11-01T00:07:00Z\"', true",
        "181, null, true",
        "180, null, false"
    })
    void aProbeIsOverdueOnceAWitnessHasSeenNoneForThreeMinutes(int uptime, String lastProbe, boolean overdue) {
        NodeStatus subject = status("aa", 600, "null");

        ObservedApprovals seen = new ObservedApprovals(List.of(subject, status("bb", uptime, lastProbe)));

        assertThat(seen.isOverdue(subject)).isEqualTo(overdue);
    }

    private static NodeStatus status(String nodeId, int uptime, String lastProbeOfSubject) {
        return StatusCodec.parse(
                """
                {"nodeId": "%s", "startedAt": "2026-11-01T00:00:00Z", "uptimeSeconds": %d,
                 "payments": {"approves": true, "probes": true},
                 "consensus": {"members": [{"nodeId": "aa", "lastProbe": %s}]}}
                """
                        .formatted(nodeId, uptime, lastProbeOfSubject));
    }
}
