package io.timecoin.console.chart;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Adds up the increases of a counter that each masternode resets when it restarts. The total never falls. Not
 * thread-safe.
 */
final class NetworkCounter {
    /** What the masternodes count. */
    enum Scope {
        /** Each counts its own events, so the network's increase is their sum. */
        OWN,
        /** All count the same events, so it is that of the one which has seen the most. */
        SHARED
    }

    private record Reading(Instant at, Instant startedAt, double value) {}

    private final String metric;
    private final Scope scope;
    private final Map<String, Reading> readings = new HashMap<>();
    private Optional<Instant> previousScrape = Optional.empty();
    private double total;

    NetworkCounter(String metric, Scope scope) {
        this.metric = metric;
        this.scope = scope;
    }

    double total() {
        return total;
    }

    void add(Scrape scrape) {
        double ofNetwork = 0;
        for (Map.Entry<String, Scrape.Answer> node : scrape.answers().entrySet()) {
            Scrape.Answer answer = node.getValue();
            Reading now = new Reading(scrape.at(), answer.startedAt(), answer.metrics().value(metric));
            Optional<Reading> before = Optional.ofNullable(readings.put(node.getKey(), now));
            double increase = increase(before, now, answer.uptime());
            ofNetwork =
                    switch (scope) {
                        case OWN -> ofNetwork + increase;
                        case SHARED -> Math.max(ofNetwork, increase);
                    };
        }
        total += ofNetwork;
        readings.keySet().retainAll(scrape.masternodes());
        previousScrape = Optional.of(scrape.at());
    }

    private double increase(Optional<Reading> before, Reading now, Duration uptime) {
        Optional<Reading> ofProcess =
                before.filter(last -> last.startedAt().equals(now.startedAt()) && last.value() <= now.value());
        Instant since = ofProcess.map(Reading::at).orElse(now.at().minus(uptime));
        // While a masternode was silent, the others have reported the shared events. One that was
        // never read may have counted for days.
        boolean isTooOld =
                previousScrape.filter(since::isBefore).isPresent() && (scope == Scope.SHARED || before.isEmpty());
        return isTooOld ? 0 : now.value() - ofProcess.map(Reading::value).orElse(0.0);
    }
}
