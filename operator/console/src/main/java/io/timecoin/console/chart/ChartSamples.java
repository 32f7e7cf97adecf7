package io.timecoin.console.chart;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.chart.NetworkCounter.Scope;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Turns scrapes into one sample a minute, and keeps the last 24 hours. A restart of a masternode leaves no mark in
 * them.
 */
final class ChartSamples {
    /**
     * A masternode takes with it what it has counted since the last scrape, and a small rollout restarts all within a
     * minute.
     */
    static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(15);

    private static final long SCRAPES_PER_SAMPLE = Duration.ofMinutes(1).dividedBy(SCRAPE_INTERVAL);
    private static final int MAX_SAMPLES = 24 * 60;

    private record Series(String key, Function<Scrape, Number> value) {}

    private final NetworkCounter madeFinal =
            new NetworkCounter("time_node_transactions_total{fate=\"finalized\"}", Scope.SHARED);
    private final NetworkCounter sent = new NetworkCounter("time_node_finality_seconds_count", Scope.OWN);
    private final NetworkCounter waitedSeconds = new NetworkCounter("time_node_finality_seconds_sum", Scope.OWN);

    /** The last known size of each masternode's data, which a silent one still has. */
    private final Map<String, Long> diskBytes = new HashMap<>();

    private long missedSlots;
    private long scrapes;

    /** The charted values, by JSON key. The browser derives rates from the counters. */
    private final List<Series> series =
            List.of(
                    new Series("at", scrape -> scrape.at().getEpochSecond()),
                    new Series("height", scrape -> scrape.max("time_node_height")),
                    new Series("missedSlots", _ -> missedSlots),
                    new Series("madeFinal", _ -> Math.round(madeFinal.total())),
                    new Series("pending", scrape -> scrape.max("time_node_transactions_pending")),
                    new Series("memoryBytes", scrape -> scrape.max("time_node_resident_memory_bytes")),
                    new Series("diskBytes", _ -> diskBytes.values().stream().reduce(0L, Long::sum)),
                    new Series("sent", _ -> Math.round(sent.total())),
                    new Series("waitedSeconds", _ -> waitedSeconds.total()));

    private final Deque<List<Number>> samples = new ArrayDeque<>();

    /** Takes the scrape of each {@link #SCRAPE_INTERVAL} in which a masternode has responded. */
    synchronized void add(Scrape scrape) {
        List.of(madeFinal, sent, waitedSeconds).forEach(counter -> counter.add(scrape));
        // After a halt, the status needs a moment to count the slots that were overdue.
        missedSlots = Math.max(missedSlots, scrape.missedSlots().orElse(0L));
        diskBytes.keySet().retainAll(scrape.masternodes());
        scrape.answers()
                .forEach((name, answer) ->
                        diskBytes.put(name, Math.round(answer.metrics().value("time_node_data_bytes"))));

        if (scrapes % SCRAPES_PER_SAMPLE == 0) {
            samples.addLast(series.stream().map(one -> one.value().apply(scrape)).toList());
        }
        scrapes++;
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
    }

    /** Returns the samples as one array per series. */
    synchronized ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < series.size(); i++) {
            ArrayNode values = json.putArray(series.get(i).key());
            for (List<Number> sample : samples) {
                values.addPOJO(sample.get(i));
            }
        }
        return json;
    }
}
