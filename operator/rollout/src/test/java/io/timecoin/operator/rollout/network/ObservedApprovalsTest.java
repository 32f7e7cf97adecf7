package io.timecoin.operator.rollout.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObservedApprovalsTest {
    private static final NodeStatus PROBING =
            StatusCodec.parse(
                    """
                    {"nodeId":"a","consensus":{"members":[{"nodeId":"a","lastProbe":"2026-11-01T00:00:10Z"}]}}
                    """);

    @Test
    void aNodesOwnReportCountsOnlyIfNoOtherNodeAnswers() {
        NodeStatus other = StatusCodec.parse("{\"nodeId\":\"b\"}");

        assertThat(new ObservedApprovals(List.of(PROBING)).hasApprovedSince("a", Instant.EPOCH)).isTrue();
        assertThat(new ObservedApprovals(List.of(PROBING, other)).hasApprovedSince("a", Instant.EPOCH)).isFalse();
    }
}
