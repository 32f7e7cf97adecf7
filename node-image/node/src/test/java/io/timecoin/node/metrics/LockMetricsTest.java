package io.timecoin.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.timecoin.node.store.query.LockedPayments;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LockMetricsTest {
    @Test
    void scrapesReadTheStoreOnceAMinute() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        AtomicLong reads = new AtomicLong();
        AtomicLong nanos = new AtomicLong();
        LockMetrics.register(registry, () -> new LockedPayments(reads.incrementAndGet(), 500), nanos::get);
        assertThat(registry.scrape())
                .contains("time_node_locked_payments 1.0", "time_node_locked_payments_bytes 500.0");

        nanos.set(Duration.ofSeconds(59).toNanos());
        assertThat(registry.scrape()).contains("time_node_locked_payments 1.0");

        nanos.set(Duration.ofSeconds(60).toNanos());
        assertThat(registry.scrape()).contains("time_node_locked_payments 2.0");
    }
}
