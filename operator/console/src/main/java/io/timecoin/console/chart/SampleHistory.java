package io.timecoin.console.chart;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.console.network.SnapshotCache;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.MetricsText;
import io.timecoin.operator.platform.NodeClient;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scrapes a network's metrics for the charts while the console runs. */
public final class SampleHistory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SampleHistory.class);

    private final SnapshotCache snapshots;
    private final NodeClient client;
    private final ChartSamples samples = new ChartSamples();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("console-history").factory());

    public SampleHistory(SnapshotCache snapshots, Clock clock) {
        this.snapshots = snapshots;
        this.client = new NodeClient(clock);
    }

    /** Starts sampling in the background. */
    public void start() {
        var _ = timer.scheduleAtFixedRate(this::sample, 0, ChartSamples.SCRAPE_INTERVAL.toSeconds(), TimeUnit.SECONDS);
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
        Map<String, Scrape.Answer> answers = new HashMap<>();
        for (NetworkSnapshot.Node node : snapshot.nodes()) {
            scrape(node).ifPresent(answer -> answers.put(node.name(), answer));
        }
        if (!answers.isEmpty()) {
            samples.add(
                    new Scrape(
                            snapshot.at(),
                            snapshot.nodes().stream().map(NetworkSnapshot.Node::name).collect(Collectors.toSet()),
                            answers,
                            snapshot.health().chain().map(chain -> chain.missedSlots() + snapshot.overdueSlots())));
        }
    }

    /** Scrapes a node's metrics; empty if it does not respond in time. */
    private Optional<Scrape.Answer> scrape(NetworkSnapshot.Node node) throws InterruptedException {
        if (node.status().isEmpty()) {
            return Optional.empty();
        }
        NodeStatus status = node.status().get();
        try {
            MetricsText metrics = new MetricsText(client.text(node.access().uri(), "/metrics"));
            return Optional.of(new Scrape.Answer(status.startedAt(), status.uptime(), metrics));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Returns one sample a minute for up to a day, as one array per series. */
    public ObjectNode json() {
        return samples.json();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }
}
