package io.timecoin.node.metrics;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.util.List;
import java.util.Map;

/**
 * A gauge whose series come and go. They are replaced all at once, so a scrape sees either the old or the new ones.
 *
 * <p>Micrometer's {@code MultiGauge} removes and registers each series instead. A concurrent scrape can then miss a
 * series, or meet it twice and fail.
 */
final class SeriesGauge {
    private volatile Map<List<String>, Double> series = Map.of();

    /** Registers the gauge, with a name as {@link MetricFactory} takes it. */
    SeriesGauge(PrometheusMeterRegistry registry, String name, String help, String... labels) {
        GaugeWithCallback.builder()
                .name((MetricFactory.PREFIX + name).replace('.', '_'))
                .help(help)
                .labelNames(labels)
                .callback(this::collect)
                .register(registry.getPrometheusRegistry());
    }

    /** Replaces all series. A key lists the values of the labels, in their order. */
    void set(Map<List<String>, Double> current) {
        series = Map.copyOf(current);
    }

    private void collect(GaugeWithCallback.Callback scrape) {
        series.forEach((labels, value) -> scrape.call(value, labels.toArray(String[]::new)));
    }
}
