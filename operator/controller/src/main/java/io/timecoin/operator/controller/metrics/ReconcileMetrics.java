package io.timecoin.operator.controller.metrics;

import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.Timer;
import java.util.Map;

/** Times each reconcile, counts how it ended, and removes the metrics of a deleted network. */
public final class ReconcileMetrics implements Metrics {
    private final OperatorMetrics metrics;

    public ReconcileMetrics(OperatorMetrics metrics) {
        this.metrics = metrics;
    }

    @Override
    public <T> T timeControllerExecution(ControllerExecution<T> execution) throws Exception {
        Timer.Sample pass = metrics.start();
        boolean done = false;
        try {
            T result = execution.execute();
            done = true;
            return result;
        } finally {
            metrics.recordReconcile(pass, done);
        }
    }

    @Override
    public void cleanupDone(ResourceID network, Map<String, Object> metadata) {
        metrics.remove(network.getNamespace().orElse(""), network.getName());
    }
}
