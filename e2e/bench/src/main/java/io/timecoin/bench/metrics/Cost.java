package io.timecoin.bench.metrics;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * What one piece of work cost.
 *
 * @param megabytes the peak resident memory of its process; 0 if the system does not report it
 * @param diskBytes the size of the data that it works on or leaves; 0 if it has none
 */
public record Cost(
        @JsonProperty double seconds,
        @JsonProperty double cpuSeconds,
        @JsonProperty double megabytes,
        @JsonProperty long diskBytes) {
    /** A process that has exited reports nothing, so its figures are those of the last poll. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /**
     * Runs a command to its end.
     *
     * @throws CommandException that gives this name if the command fails
     */
    public static Cost ofCommand(String name, ProcessBuilder command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = command.start();
        double cpu = 0;
        double peak = 0;
        while (!process.waitFor(POLL_INTERVAL)) {
            cpu = Math.max(cpu, Samples.seconds(ProcessStats.cpuTime(process.toHandle())));
            try {
                peak = Math.max(peak, ProcessStats.peakMegabytes(process.toHandle()).orElse(0.0));
            } catch (IOException e) {
                // The /proc entry disappears when the process exits.
                if (!process.waitFor(Duration.ofSeconds(1))) {
                    throw e;
                }
            }
        }
        if (process.exitValue() != 0) {
            throw CommandException.failed("benchmark aborted: " + name + " failed");
        }
        return new Cost(Samples.secondsSince(start), cpu, peak, 0);
    }

    /** Returns what a running process has cost since it was started at this {@link System#nanoTime}. */
    public static Cost soFar(ProcessHandle process, long start) throws IOException {
        return new Cost(
                Samples.secondsSince(start),
                Samples.seconds(ProcessStats.cpuTime(process)),
                ProcessStats.peakMegabytes(process).orElse(0.0),
                0);
    }

    /** Returns the attempt with the median time. */
    public static Cost median(List<Cost> attempts) {
        return attempts.stream().sorted(Comparator.comparingDouble(Cost::seconds)).toList().get(attempts.size() / 2);
    }

    public Cost plusCpu(Duration more) {
        return new Cost(seconds, cpuSeconds + Samples.seconds(more), megabytes, diskBytes);
    }

    public Cost withDisk(long bytes) {
        return new Cost(seconds, cpuSeconds, megabytes, bytes);
    }
}
