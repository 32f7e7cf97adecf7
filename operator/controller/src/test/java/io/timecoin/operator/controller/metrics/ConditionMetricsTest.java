package io.timecoin.operator.controller.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConditionMetricsTest {
    private static final Tags NETWORK = Tags.of("namespace", "chain", "network", "testnet");

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final ConditionMetrics metrics = new ConditionMetrics(registry);

    @Test
    void aConditionThatChangesLeavesNoOldSeriesBehind() {
        metrics.export(NETWORK, List.of(degraded("True", "QuorumLost")));
        metrics.export(NETWORK, List.of(degraded("False", "AsExpected")));

        assertThat(registry.get("time.operator.condition").gauges())
                .singleElement()
                .satisfies(gauge -> {
                    assertThat(gauge.getId().getTags())
                            .containsExactlyInAnyOrderElementsOf(
                                    NETWORK.and("type", "Degraded", "status", "False", "reason", "AsExpected"));
                    assertThat(gauge.value()).isEqualTo(1);
                });

        metrics.remove(NETWORK);
        assertThat(registry.getMeters()).isEmpty();
    }

    private static Condition degraded(String status, String reason) {
        return new ConditionBuilder().withType("Degraded").withStatus(status).withReason(reason).build();
    }
}
