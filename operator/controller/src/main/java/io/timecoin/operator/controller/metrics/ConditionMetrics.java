package io.timecoin.operator.controller.metrics;

import io.fabric8.kubernetes.api.model.Condition;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Exports the conditions of each network, so that alerts fire on exactly what the status says. */
final class ConditionMetrics {
    private final MeterRegistry registry;
    private final Map<Tags, MultiGauge> gauges = new ConcurrentHashMap<>();

    ConditionMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Replaces a network's series with one per condition. */
    void export(Tags network, List<Condition> conditions) {
        gauges.computeIfAbsent(
                        network,
                        tags ->
                                MultiGauge.builder("time.operator.condition")
                                        .description("1 for each condition of a network, by type, status and reason")
                                        .tags(tags)
                                        .register(registry))
                .register(conditions.stream().<MultiGauge.Row<?>>map(ConditionMetrics::row).toList());
    }

    /** Removes the series of a deleted network. */
    void remove(Tags network) {
        export(network, List.of());
        gauges.remove(network);
    }

    private static MultiGauge.Row<?> row(Condition condition) {
        return MultiGauge.Row.of(
                Tags.of("type", condition.getType(), "status", condition.getStatus(), "reason", condition.getReason()),
                1);
    }
}
