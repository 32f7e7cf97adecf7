package io.timecoin.console.chart;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.console.network.SnapshotCache;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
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
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples a network's metrics every minute while the console runs, and keeps the last 24 hours. */
public final class SampleHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SampleHistory.class);

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_SAMPLES = 24 * 60;

    /** The charted values, by JSON key. The browser derives rates from the counters. */
    private static final List<Series> SERIES =
            List.of(
                    new Series("at", scrape -> scrape.snapshot().at().getEpochSecond()),
                    Series.max("height", "time_node_height"),
                    new Series("missedSlots", Scrape::missedSlots),
                    Series.max("madeFinal", "time_node_transactions_total{fate=\"finalized\"}"),
                    Series.max("pending", "time_node_transactions_pending"),
                    Series.max("memoryBytes", "time_node_resident_memory_bytes"),
                    Series.total("diskBytes", "time_node_data_bytes"),
                    Series.total("sent", "time_node_finality_seconds_count"),
                    new Series(
                            "waitedSeconds",
                            scrape -> scrape.sum("time_node_finality_seconds_sum")));

    private final SnapshotCache snapshots;
    private final NodeClient client;
    private final Deque<List<Number>> samples = new ArrayDeque<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("console-history").factory());

    private record Series(String key, Function<Scrape, Number> value) {
        static Series max(String key, String metric) {
            return new Series(key, scrape -> scrape.max(metric));
        }

        static Series total(String key, String metric) {
            return new Series(key, scrape -> (long) scrape.sum(metric));
        }
    }

    /** The metrics of the masternodes that responded. */
    private record Scrape(NetworkSnapshot snapshot, List<MetricsText> nodes) {
        long max(String metric) {
            return nodes.stream().mapToLong(node -> Math.round(node.value(metric))).max().orElse(0);
        }

        double sum(String metric) {
            return nodes.stream().mapToDouble(node -> node.value(metric)).sum();
        }

        long missedSlots() {
            return snapshot.health().chain().map(ChainStatus::missedSlots).orElse(0L);
        }
    }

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
            Scrape scrape = new Scrape(snapshot, metrics);
            add(SERIES.stream().map(series -> series.value().apply(scrape)).toList());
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

    private synchronized void add(List<Number> sample) {
        samples.addLast(sample);
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
    }

    /** Returns the samples as one array per series, for the charts. */
    public synchronized ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < SERIES.size(); i++) {
            ArrayNode values = json.putArray(SERIES.get(i).key());
            for (List<Number> sample : samples) {
                values.addPOJO(sample.get(i));
            }
        }
        return json;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }
}
