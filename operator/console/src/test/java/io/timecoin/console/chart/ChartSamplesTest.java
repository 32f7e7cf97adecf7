package io.timecoin.console.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.platform.MetricsText;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the charts show of masternodes that restart, fall silent, join and leave. */
class ChartSamplesTest {
    private static final List<String> THREE = List.of("a", "b", "c");

    private final ChartSamples samples = new ChartSamples();
    private final Map<String, Counts> nodes = new HashMap<>();
    private final Set<String> silent = new HashSet<>();
    private Instant now = Instant.EPOCH;
    private Optional<Long> missedSlots = Optional.of(5L);

    private record Counts(Instant startedAt, long madeFinal, long sent) {
        Scrape.Answer at(Instant time) {
            String text =
                    """
                    time_node_transactions_total{fate="finalized"} %s
                    time_node_finality_seconds_count %s
                    time_node_finality_seconds_sum %s
                    time_node_data_bytes 1000
                    """
                            .formatted(madeFinal, sent, sent * 0.5);
            return new Scrape.Answer(startedAt, Duration.between(startedAt, time), new MetricsText(text));
        }
    }

    ChartSamplesTest() {
        THREE.forEach(this::start);
    }

    @Test
    void paymentsJustBeforeARolloutAreCountedOnce() {
        scrape(1);
        pay("a", 800);
        scrape(1);
        for (String name : THREE) {
            start(name);
            pay(name, 1);
            scrape(1);
        }

        assertThat(series("madeFinal")).isEqualTo("[0,803]");
        assertThat(series("sent")).isEqualTo("[0,803]");
        assertThat(series("waitedSeconds")).isEqualTo("[0.0,401.5]");
    }

    @Test
    void aRestartIsNoticedAlthoughTheCounterHasPassedItsOldValue() {
        pay("a", 10);
        scrape(1);
        THREE.forEach(this::start);
        pay("a", 30);
        scrape(4);

        assertThat(series("madeFinal")).isEqualTo("[10,40]");
        assertThat(series("sent")).isEqualTo("[10,40]");
    }

    @Test
    void aSilentMasternodeKeepsItsDiskAndRepeatsNoPayment() {
        pay("a", 10);
        scrape(1);
        silent.add("a");
        pay("a", 7);
        scrape(4);
        silent.clear();
        scrape(4);

        assertThat(series("madeFinal")).isEqualTo("[10,17,17]");
        assertThat(series("sent")).isEqualTo("[10,10,17]");
        assertThat(series("diskBytes")).isEqualTo("[3000,3000,3000]");
    }

    @Test
    void theEarlierPaymentsOfAMasternodeThatAnswersLateAreNoPeak() {
        silent.add("a");
        pay("a", 900);
        scrape(1);
        silent.clear();
        scrape(4);

        assertThat(series("madeFinal")).isEqualTo("[900,900]");
        assertThat(series("sent")).isEqualTo("[0,0]");
    }

    @Test
    void aMasternodeThatLeavesTakesOnlyItsDiskWithIt() {
        pay("a", 10);
        scrape(1);
        nodes.remove("a");
        scrape(4);

        assertThat(series("sent")).isEqualTo("[10,10]");
        assertThat(series("diskBytes")).isEqualTo("[3000,2000]");
    }

    @Test
    void aStatusWithoutAChainResetsNoMissedSlots() {
        scrape(1);
        missedSlots = Optional.empty();
        scrape(4);

        assertThat(series("missedSlots")).isEqualTo("[5,5]");
    }

    private void start(String name) {
        now = now.plusSeconds(1);
        nodes.put(name, new Counts(now, 0, 0));
    }

    /** Every masternode sees a payment become final, but only the one that took it measures the time. */
    private void pay(String through, int payments) {
        nodes.replaceAll((name, counts) ->
                new Counts(
                        counts.startedAt(),
                        counts.madeFinal() + payments,
                        counts.sent() + (name.equals(through) ? payments : 0)));
    }

    private void scrape(int times) {
        for (int i = 0; i < times; i++) {
            now = now.plus(ChartSamples.SCRAPE_INTERVAL);
            Map<String, Scrape.Answer> answers = new HashMap<>();
            nodes.forEach((name, counts) -> answers.put(name, counts.at(now)));
            answers.keySet().removeAll(silent);
            samples.add(new Scrape(now, nodes.keySet(), answers, missedSlots));
        }
    }

    private String series(String key) {
        return samples.json().path(key).toString();
    }
}
