package io.timecoin.console.chart;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.console.network.SnapshotCache;
import io.timecoin.operator.platform.MetricsText;
import io.timecoin.operator.platform.NodeClient;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
    void takeSample() throws InterruptedException {
        NetworkSnapshot snapshot = snapshots.get();
        List<MetricsText> meters = new ArrayList<>();
        for (NetworkSnapshot.Node node : snapshot.nodes()) {
            scrape(node).ifPresent(meters::add);
        }
        if (!meters.isEmpty()) {
            add(
                    new Sample(
                            snapshot.at(),
                            max(meters, "time_node_height"),
                            snapshot.highestNode()
                                    .flatMap(NetworkSnapshot.Node::status)
                                    .map(status -> status.chain().missedSlots())
                                    .orElse(0L),
                            max(meters, "time_node_transactions_total{fate=\"finalized\"}"),
                            max(meters, "time_node_transactions_pending"),
                            max(meters, "time_node_resident_memory_bytes"),
                            (long) sum(meters, "time_node_data_bytes"),
                            (long) sum(meters, "time_node_finality_seconds_count"),
                            sum(meters, "time_node_finality_seconds_sum")));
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

    private static long max(List<MetricsText> nodes, String meter) {
        return nodes.stream().mapToLong(node -> Math.round(node.value(meter))).max().orElse(0);
    }

    private static double sum(List<MetricsText> nodes, String meter) {
        return nodes.stream().mapToDouble(node -> node.value(meter)).sum();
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
        ArrayNode times = json.putArray("at");
        ArrayNode heights = json.putArray("height");
        ArrayNode missed = json.putArray("missedSlots");
        ArrayNode madeFinal = json.putArray("madeFinal");
        ArrayNode pending = json.putArray("pending");
        ArrayNode memory = json.putArray("memoryBytes");
        ArrayNode disk = json.putArray("diskBytes");
        ArrayNode sent = json.putArray("sent");
        ArrayNode waited = json.putArray("waitedSeconds");
        for (Sample sample : samples) {
            times.add(sample.at().getEpochSecond());
            heights.add(sample.height());
            missed.add(sample.missedSlots());
            madeFinal.add(sample.madeFinal());
            pending.add(sample.pending());
            memory.add(sample.memoryBytes());
            disk.add(sample.diskBytes());
            sent.add(sample.sent());
            waited.add(sample.waitedSeconds());
        }
        return json;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }
}
