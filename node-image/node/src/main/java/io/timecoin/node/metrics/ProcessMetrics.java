package io.timecoin.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.timecoin.node.log.LogConfigurator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Exports the memory use and CPU time of the process. It avoids the JMX management beans, whose classes alone would
 * take several megabytes.
 */
public final class ProcessMetrics {
    /** The line VmRSS holds the resident memory in KiB (proc(5)). Only Linux has the file. */
    private static final Path MEMORY = Path.of("/proc/self/status");

    private ProcessMetrics() {}

    /** Registers the metrics. */
    public static void register(MeterRegistry registry) {
        MetricFactory metrics = new MetricFactory(registry);
        Runtime runtime = Runtime.getRuntime();
        metrics.functionGauge(
                "heap.used",
                "Heap in use, garbage included",
                "bytes",
                () -> runtime.totalMemory() - runtime.freeMemory());
        metrics.functionGauge("heap.committed", "Committed heap memory", "bytes", runtime::totalMemory);
        metrics.functionCounterWithUnit("cpu", "CPU time of the process", "seconds", ProcessMetrics::cpuSeconds);
        metrics.functionCounterWithUnit(
                "log.dropped",
                "Log lines dropped because the output was not read",
                "lines",
                LogConfigurator::droppedLines);
        if (Files.isReadable(MEMORY)) {
            metrics.functionGauge(
                    "resident.memory", "Resident memory of the process", "bytes", ProcessMetrics::residentBytes);
        }
    }

    private static double cpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
    }

    private static long residentBytes() {
        try (var lines = Files.lines(MEMORY)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .map(line -> line.replaceAll("[^0-9]", ""))
                    .mapToLong(Long::parseLong)
                    .map(kibibytes -> kibibytes * 1_024)
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
