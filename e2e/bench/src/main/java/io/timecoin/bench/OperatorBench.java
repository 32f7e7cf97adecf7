package io.timecoin.bench;

import io.timecoin.bench.metrics.RolloutBenchMetrics;
import io.timecoin.bench.metrics.Samples;
import io.timecoin.cli.CommandException;
import io.timecoin.operator.platform.MetricsText;
import io.timecoin.timenet.command.option.PlatformOption;
import io.timecoin.timenet.kubernetes.ClusterOperator;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures a cluster's operator through its own metrics. It sleeps for fixed times because it measures idle periods, in
 * which there is no event to wait for.
 */
record OperatorBench(ClusterOperator operator, PlatformOption.Kind place, Samples samples) {
    /** Skips the ten seconds in which the operator still notifies the nodes of the completed rollout. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(20);

    /** Covers six status updates of an advancing chain, and twelve reconciles. */
    private static final Duration IDLE_TIME = Duration.ofMinutes(1);

    /** The operator opens its port last, after everything else has started. */
    private static final Pattern LISTENING = Pattern.compile("\"timestamp\":\"([^\"]+)\".*Listening on: ");

    private static final Pattern REQUESTS =
            Pattern.compile("time_operator_api_requests_total\\{method=\"(.+?)\",resource=\"(.+?)\",.*} (.+)");

    private static final String STATUS = "timenetworks/status";

    private static final double MILLIS_PER_SECOND = 1e3;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double BYTES_PER_MB = 1e6;

    void measure() throws InterruptedException {
        Thread.sleep(SETTLE_TIME);
        MetricsText before = new MetricsText(operator.metrics());
        Thread.sleep(IDLE_TIME);
        addIdleSamples(before, new MetricsText(operator.metrics()));
        measureStart();
    }

    private void addIdleSamples(MetricsText before, MetricsText after) {
        double seconds = after.value("process_uptime_seconds") - before.value("process_uptime_seconds");
        double cpu = after.value("process_cpu_time_ns_total") - before.value("process_cpu_time_ns_total");
        samples.add(RolloutBenchMetrics.OPERATOR_MEMORY, after.value("process_resident_memory_bytes") / BYTES_PER_MB);
        samples.add(RolloutBenchMetrics.OPERATOR_CPU, 100 * cpu / NANOS_PER_SECOND / seconds);
        samples.add(RolloutBenchMetrics.OPERATOR_WRITES, writes(after) - writes(before));
        samples.add(RolloutBenchMetrics.OPERATOR_HEIGHTS, statusWrites(after) - statusWrites(before));
    }

    /** Measures startup, except on a shared cluster, whose operator must not be restarted. */
    private void measureStart() {
        switch (place) {
            case KIND, SOURCE ->
                    samples.add(RolloutBenchMetrics.OPERATOR_START, secondsToReady(operator.restartFollower()));
            case LOCAL, CURRENT -> {}
        }
    }

    /** Uses the replica's own clock, because a readiness probe would notice later. */
    static double secondsToReady(ClusterOperator.Replica started) {
        Matcher listening = LISTENING.matcher(started.log());
        if (!listening.find()) {
            throw CommandException.failed("the operator's log does not show when it was ready");
        }
        return Instant.parse(listening.group(1)).toEpochMilli() / MILLIS_PER_SECOND
                - new MetricsText(started.metricsText()).value("process_start_time_seconds");
    }

    /** Counts API server writes so far, excluding network status updates and the leader Lease. */
    private static double writes(MetricsText meters) {
        return requests(
                meters,
                request ->
                        !request.group(1).equals("get")
                                && !request.group(2).equals("leases")
                                && !request.group(2).equals(STATUS));
    }

    /** Counts network status updates so far. */
    private static double statusWrites(MetricsText meters) {
        return requests(meters, request -> request.group(2).equals(STATUS));
    }

    private static double requests(MetricsText meters, Predicate<Matcher> wanted) {
        return meters.text()
                .lines()
                .map(REQUESTS::matcher)
                .filter(Matcher::matches)
                .filter(wanted)
                .mapToDouble(request -> Double.parseDouble(request.group(3)))
                .sum();
    }
}
