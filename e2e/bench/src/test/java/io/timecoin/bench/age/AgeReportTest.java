package io.timecoin.bench.age;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.bench.harness.ForgedPace;
import io.timecoin.bench.metrics.Cost;
import io.timecoin.cli.context.StateFiles;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgeReportTest {
    @ParameterizedTest
    @CsvSource({
        "START, 1, 1.9, 100, true",
        "START, 1, 2.2, 100, false",
        "START, 1, 1, 210, false",
        "REPEATED_GETBALANCE, 0.002, 0.02, 100, true",
        "REPEATED_GETBALANCE, 0.02, 0.2, 100, false",
        "SYNC, 1, 1, 100, true",
        "SYNC, 1, 14, 300, true",
        "SYNC, 1, 16, 100, false"
    })
    void aCostHoldsIfNeitherItsTimeNorItsMemoryGrowsFasterThanAllowed(
            AgeMeasure measure, double before, double after, double megabytes, boolean holds) {
        AgeReport report =
                AgeReport.of(
                        100,
                        Map.of(measure, new Cost(before, 0, 100, 0)),
                        1_000,
                        Map.of(measure, new Cost(after, 0, megabytes, 0)));

        assertThat(report.measures()).extracting(AgeReport.Row::holds).containsExactly(holds);
    }

    @Test
    void itShowsWhatWasMeasuredAtBothLengthsAndComparesTheSends() {
        Cost second = new Cost(1, 1, 100, 0);
        AgeReport report =
                AgeReport.of(
                        1_000,
                        Map.of(
                                AgeMeasure.SYNC, new Cost(3, 2, 150, 900_000),
                                AgeMeasure.REBUILD, second,
                                AgeMeasure.SEND, second,
                                AgeMeasure.SMALL_SEND, second),
                        10_000,
                        Map.of(
                                AgeMeasure.SYNC, new Cost(12, 11, 180, 9_000_000),
                                AgeMeasure.SEND, new Cost(3, 1, 100, 0),
                                AgeMeasure.SMALL_SEND, second));

        assertThat(report.lines(ForgedPace.SCHEDULED).stream().map(line -> line.replaceAll(" {2,}", " | ")))
                .containsExactly(
                        "1,000 → 10,000 blocks, with 4,000 → 40,000 reward coins on one address",
                        "STEP | TIME (s) | CPU (s) | MEMORY (MB) | DISK (MB) | GROWTH | CPU A BLOCK | AT MOST | HOLDS",
                        "sync | 3.000 → 12.000 | 2.00 → 11.00 | 150 → 180 | 0.9 → 9.0 | 4.0× | 1.000 ms | linear | yes",
                        "send | 1.000 → 3.000 | 1.00 → 1.00 | 100 → 100 | - | 3.0× | - | constant | NO",
                        "send from 100 coins | 1.000 → 1.000 | 1.00 → 1.00 | 100 → 100 | - | 1.0× | - | constant | yes",
                        "send takes 3.00 times as long as from 100 coins; at most 2 holds: NO");
        assertThat(StateFiles.toJson(report)).contains("\"cpuMillisPerBlock\"", "\"diskBytes\"");
    }
}
