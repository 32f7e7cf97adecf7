package io.timecoin.console.chart;

import io.timecoin.operator.platform.MetricsText;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The metrics of a network at one time.
 *
 * @param masternodes the names of all masternodes, including the silent ones
 * @param answers those that responded, by name
 * @param missedSlots the chain's count and the slots that are overdue; empty if the status has none
 */
record Scrape(Instant at, Set<String> masternodes, Map<String, Answer> answers, Optional<Long> missedSlots) {
    Scrape {
        masternodes = Set.copyOf(masternodes);
        answers = Map.copyOf(answers);
    }

    /**
     * The metrics of one masternode.
     *
     * @param startedAt identifies its process, whose counters began at 0; by the masternode's clock
     */
    record Answer(Instant startedAt, Duration uptime, MetricsText metrics) {}

    long max(String metric) {
        return answers.values().stream()
                .mapToLong(answer -> Math.round(answer.metrics().value(metric)))
                .max()
                .orElse(0);
    }
}
