package io.timecoin.bench.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Reads a process's CPU time and memory usage from the operating system. */
public final class ProcessStats {
    private static final double KIB_PER_MB = 1_000_000.0 / 1_024;

    private ProcessStats() {}

    public static Duration cpuTime(ProcessHandle handle) {
        return handle.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Returns the resident set size in megabytes; available only on Linux. */
    public static Optional<Double> residentMegabytes(ProcessHandle handle) throws IOException {
        return megabytes(handle, "VmRSS:");
    }

    /** Returns the peak of {@link #residentMegabytes}. */
    public static Optional<Double> peakMegabytes(ProcessHandle handle) throws IOException {
        return megabytes(handle, "VmHWM:");
    }

    private static Optional<Double> megabytes(ProcessHandle handle, String field)
            throws IOException {
        Path status = Path.of("/proc", Long.toString(handle.pid()), "status");
        if (!Files.exists(status)) {
            return Optional.empty();
        }
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith(field))
                .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / KIB_PER_MB)
                .findFirst();
    }
}
