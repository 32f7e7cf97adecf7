package io.timecoin.operator.rollout.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.CatchUpStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatchUpTest {
    private static final Instant FRIDAY = Instant.parse("2026-01-02T18:00:00Z");
    private static final Instant MONDAY = FRIDAY.plus(Duration.ofHours(62));
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0    | 0      | 62 h behind the clock, about 110000 slots are overdue, and its pace is being measured
                    60   | 1830   | 61 h behind the clock, about 110000 slots are overdue, and it needs about 61 min
                    3600 | 109800 | 2 h behind the clock, about 3600 slots are overdue, and it needs about 2 min
                    60   | 30     | 62 h behind the clock, about 110000 slots are overdue, and it does not gain on the clock
                    """)
    void theTimeLeftCountsTheSlotsThatOpenMeanwhile(long seconds, long blocks, String expected) {
        Instant slot = FRIDAY.plus(INTERVAL.multipliedBy(blocks));
        ChainStatus chain =
                ChainStatus.ofHead(blocks, null, slot, MONDAY.plusSeconds(seconds), 4, 3, null, 0)
                        .withCatchUp(new CatchUpStatus(MONDAY, FRIDAY));

        assertThat(CatchUp.of(chain).orElseThrow().describe(INTERVAL)).contains(expected);
    }
}
