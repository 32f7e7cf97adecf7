package io.timecoin.bench.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads a process's CPU time and memory usage from the operating system. */
public final class ProcessStats {
    private static final double KIB_PER_MB = 1_000_000.0 / 1_024;

    private ProcessStats() {}

    public static Duration cpuTime(ProcessHandle handle) {
        return handle.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    public static List<Duration> cpuTimes(List<ProcessHandle> processes) {
        return processes.stream().map(ProcessStats::cpuTime).toList();
    }

    /** Sleeps for a period, and returns each process's CPU usage in it, in percent of one core. */
    public static List<Double> cpuPercent(List<ProcessHandle> processes, Duration period) throws InterruptedException {
        List<Duration> before = cpuTimes(processes);
        Thread.sleep(period);
        return IntStream.range(0, processes.size())
                .mapToObj(i -> cpuTime(processes.get(i)).minus(before.get(i)))
                .map(used -> 100.0 * used.toMillis() / period.toMillis())
                .toList();
    }

    /** Returns the resident set size in megabytes; available only on Linux. */
    public static Optional<Double> residentMegabytes(ProcessHandle handle) throws IOException {
        return megabytes(handle, "VmRSS:");
    }

    /** Returns the peak of {@link #residentMegabytes}. */
    public static Optional<Double> peakMegabytes(ProcessHandle handle) throws IOException {
        return megabytes(handle, "VmHWM:");
    }

    private static Optional<Double> megabytes(ProcessHandle handle, String field) throws IOException {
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
