package io.timecoin.operator.controller.metrics;

import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;

/** Times each reconcile, counts how it ended, and removes the metrics of a deleted network. */
public record ReconcileMetrics(MeterRegistry registry, OperatorMetrics metrics) implements Metrics {
    /** Name of the reconcile timer; its label is the outcome. */
    public static final String TIMER = "time.operator.passes";

    @Override
    public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
        Timer.Sample sample = Timer.start(registry);
        boolean done = false;
        try {
            T result = execution.execute();
            done = true;
            return result;
        } finally {
            sample.stop(
                    Timer.builder(TIMER)
                            .description("Duration of reconciles, by outcome")
                            .tag("outcome", done ? "success" : "failure")
                            .register(registry));
        }
    }

    @Override
    public void cleanupDone(ResourceID network, Map<String, Object> metadata) {
        metrics.remove(network.getNamespace().orElse(""), network.getName());
    }
}
