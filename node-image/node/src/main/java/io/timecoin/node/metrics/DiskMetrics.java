package io.timecoin.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.timecoin.node.status.DiskSpace;
import java.time.Duration;
import java.util.function.Supplier;

/** Exports the size of the data directory, and the space on its file system. */
public final class DiskMetrics {
    private DiskMetrics() {}

    /** Registers the metrics. The supplier must be cheap and thread-safe. */
    public static void register(MeterRegistry registry, Supplier<DiskSpace> disk) {
        MetricFactory metrics = new MetricFactory(registry);
        metrics.functionGauge("data", "Size of the data directory", "bytes", () -> disk.get().dataBytes());
        metrics.functionGauge(
                "disk.size", "Size of the file system of the data directory", "bytes", () -> disk.get().totalBytes());
        metrics.functionGauge(
                "disk.free",
                "Free space on the file system of the data directory",
                "bytes",
                () -> disk.get().freeBytes());
        metrics.functionGauge(
                "disk.daily.growth",
                "How much the file system fills in a day at the recent rate; 0 in the first hour",
                "bytes",
                () -> disk.get().bytesPerSecond().orElse(0) * Duration.ofDays(1).toSeconds());
    }
}
