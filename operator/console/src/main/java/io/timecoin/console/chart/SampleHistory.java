package io.timecoin.console.chart;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.console.network.SnapshotCache;
import io.timecoin.operator.platform.MetricsText;
import io.timecoin.operator.platform.NodeClient;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Samples a network's metrics every minute while the console runs, and keeps the last 24 hours. */
public final class SampleHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SampleHistory.class);

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_SAMPLES = 24 * 60;

    private final SnapshotCache snapshots;
    private final NodeClient client;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("console-history").factory());

    public SampleHistory(SnapshotCache snapshots, Clock clock) {
        this.snapshots = snapshots;
        this.client = new NodeClient(clock);
    }

    /** Starts sampling in the background. */
    public void start() {
        var _ = timer.scheduleAtFixedRate(this::sample, 0, INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** A failed sample leaves a gap in the charts. */
    private void sample() {
        try {
            takeSample();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("no sample for the charts: {}", e.toString());
        }
    }

    /** Takes one sample, if any masternode responds. */
    private void takeSample() throws InterruptedException {
        NetworkSnapshot snapshot = snapshots.get();
        List<MetricsText> metrics = new ArrayList<>();
        for (NetworkSnapshot.Node node : snapshot.nodes()) {
            scrape(node).ifPresent(metrics::add);
        }
        if (!metrics.isEmpty()) {
            add(
                    new Sample(
                            snapshot.at(),
                            max(metrics, "time_node_height"),
                            snapshot.highestNode()
                                    .flatMap(NetworkSnapshot.Node::status)
                                    .map(status -> status.chain().missedSlots())
                                    .orElse(0L),
                            max(metrics, "time_node_transactions_total{fate=\"finalized\"}"),
                            max(metrics, "time_node_transactions_pending"),
                            max(metrics, "time_node_resident_memory_bytes"),
                            (long) sum(metrics, "time_node_data_bytes"),
                            (long) sum(metrics, "time_node_finality_seconds_count"),
                            sum(metrics, "time_node_finality_seconds_sum")));
        }
    }

    /** Scrapes a node's metrics; empty if it does not respond in time. */
    private Optional<MetricsText> scrape(NetworkSnapshot.Node node) throws InterruptedException {
        try {
            return node.answers()
                    ? Optional.of(new MetricsText(client.text(node.access().uri(), "/metrics")))
                    : Optional.empty();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    private static long max(List<MetricsText> nodes, String metric) {
        return nodes.stream().mapToLong(node -> Math.round(node.value(metric))).max().orElse(0);
    }

    private static double sum(List<MetricsText> nodes, String metric) {
        return nodes.stream().mapToDouble(node -> node.value(metric)).sum();
    }

    private synchronized void add(Sample sample) {
        samples.addLast(sample);
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
    }

    /** Returns the samples as one array per series, for the charts. */
    public synchronized ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        addSeries(json, "at", sample -> sample.at().getEpochSecond());
        addSeries(json, "height", Sample::height);
        addSeries(json, "missedSlots", Sample::missedSlots);
        addSeries(json, "madeFinal", Sample::finalized);
        addSeries(json, "pending", Sample::pending);
        addSeries(json, "memoryBytes", Sample::memoryBytes);
        addSeries(json, "diskBytes", Sample::diskBytes);
        addSeries(json, "sent", Sample::finalityCount);
        addSeries(json, "waitedSeconds", Sample::finalitySeconds);
        return json;
    }

    private void addSeries(ObjectNode json, String name, Function<Sample, Number> value) {
        samples.stream().map(value).forEach(json.putArray(name)::addPOJO);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }
}
