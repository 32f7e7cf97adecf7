package io.timecoin.bench.age;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.timecoin.bench.harness.ForgeChain;
import io.timecoin.bench.harness.ForgedPace;
import io.timecoin.bench.metrics.Cost;
import io.timecoin.cli.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the costs at two lengths of the chain. */
public record AgeReport(
        @JsonProperty int smallBlocks, @JsonProperty int largeBlocks, @JsonProperty List<Row> measures) {
    /** How many times as long a payment may take from the reward address as from a small wallet. */
    private static final double MAX_SEND_RATIO = 2;

    private static final List<String> HEADER =
            List.of(
                    "STEP",
                    "TIME (s)",
                    "CPU (s)",
                    "MEMORY (MB)",
                    "DISK (MB)",
                    "GROWTH",
                    "CPU A BLOCK",
                    "AT MOST",
                    "HOLDS");

    /**
     * One measurement at both lengths.
     *
     * @param growth the ratio of the times
     * @param cpuMillisPerBlock the CPU time that each further block added, which leaves out the start of a JVM
     * @param atMost {@code constant} or {@code linear}
     */
    public record Row(
            @JsonProperty String measure,
            @JsonProperty Cost small,
            @JsonProperty Cost large,
            @JsonProperty double growth,
            @JsonProperty double cpuMillisPerBlock,
            @JsonProperty String atMost,
            @JsonProperty boolean holds) {}

    /** Reports the measurements that were taken at both lengths. */
    public static AgeReport of(
            int smallBlocks, Map<AgeMeasure, Cost> small, int largeBlocks, Map<AgeMeasure, Cost> large) {
        List<Row> rows = new ArrayList<>();
        for (AgeMeasure measure : AgeMeasure.values()) {
            Cost before = small.get(measure);
            Cost after = large.get(measure);
            if (before != null && after != null) {
                rows.add(
                        new Row(
                                measure.title,
                                before,
                                after,
                                after.seconds() / before.seconds(),
                                1e3 * (after.cpuSeconds() - before.cpuSeconds()) / (largeBlocks - smallBlocks),
                                measure.allowed.text(),
                                Growth.between(before, after).compareTo(measure.allowed) <= 0));
            }
        }
        return new AgeReport(smallBlocks, largeBlocks, List.copyOf(rows));
    }

    /** Returns the report as text. */
    public List<String> lines(ForgedPace pace) {
        String title =
                String.format(
                        Locale.ROOT,
                        "%,d → %,d blocks, with %,d → %,d reward coins on one address",
                        smallBlocks,
                        largeBlocks,
                        pace.rewardCoins(smallBlocks),
                        pace.rewardCoins(largeBlocks));
        Table table = new Table(HEADER, measures.stream().map(AgeReport::cells).toList());
        return Stream.of(List.of(title), table.lines(), compareSends().stream().toList())
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> cells(Row row) {
        return List.of(
                row.measure(),
                both(row, "%.3f", Cost::seconds),
                both(row, "%.2f", Cost::cpuSeconds),
                row.large().megabytes() > 0 ? both(row, "%.0f", Cost::megabytes) : "-",
                row.large().diskBytes() > 0 ? both(row, "%.1f", cost -> cost.diskBytes() / 1e6) : "-",
                String.format(Locale.ROOT, "%.1f×", row.growth()),
                row.atMost().equals(Growth.LINEAR.text())
                        ? String.format(Locale.ROOT, "%.3f ms", row.cpuMillisPerBlock())
                        : "-",
                row.atMost(),
                row.holds() ? "yes" : "NO");
    }

    private Optional<String> compareSends() {
        return seconds(AgeMeasure.SEND)
                .flatMap(large -> seconds(AgeMeasure.SMALL_SEND).map(small -> large / small))
                .map(ratio ->
                        String.format(
                                Locale.ROOT,
                                "send takes %.2f times as long as from %d coins; at most %.0f holds: %s",
                                ratio,
                                ForgeChain.SMALL_WALLET_COINS,
                                MAX_SEND_RATIO,
                                ratio <= MAX_SEND_RATIO ? "yes" : "NO"));
    }

    private Optional<Double> seconds(AgeMeasure measure) {
        return measures.stream()
                .filter(row -> row.measure().equals(measure.title))
                .map(row -> row.large().seconds())
                .findFirst();
    }

    private static String both(Row row, String format, ToDoubleFunction<Cost> figure) {
        return Stream.of(row.small(), row.large())
                .map(cost -> String.format(Locale.ROOT, format, figure.applyAsDouble(cost)))
                .collect(Collectors.joining(" → "));
    }
}
