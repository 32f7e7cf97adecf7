package io.timecoin.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.timecoin.node.status.StatusCodec;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClockMetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private Instant now = Instant.parse("2026-11-01T00:00:00Z");

    @Test
    void aChainThatIsAheadCountsDownToZero() {
        new ClockMetrics(new MetricFactory(registry), () -> now)
                .update(
                        StatusCodec.parse(
                                """
                                {"clockOffsetMillis":-1500,"chain":{"height":9,"headTime":"2026-11-01T00:10:00Z"}}
                                """));

        assertThat(gauge("clock.offset")).isEqualTo(-1.5);
        assertThat(gauge("chain.ahead")).isEqualTo(600);
        assertThat(gauge("last.slot.timestamp")).isEqualTo((double) now.plusSeconds(600).getEpochSecond());
        now = now.plusSeconds(601);
        assertThat(gauge("chain.ahead")).isZero();
    }

    private double gauge(String name) {
        return registry.get("time.node." + name).gauge().value();
    }
}
