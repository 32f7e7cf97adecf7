package io.timecoin.timenet.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadPlanTest {
    /** A node's clock may be ahead by any amount, which must not hide a lost payment for long. */
    @ParameterizedTest
    @CsvSource({"600, -30, 660", "600, 0, 660", "600, 1100, 1760", "600, 9000, 1860", "2, 9000, 62"})
    void theWaitForABlockAllowsForTheGapAfterEarlyOnes(int interval, int untilEarlySlot, int expected) {
        LoadPlan plan = new LoadPlan(1, 1, 0, Duration.ofSeconds(60));

        assertThat(plan.patience(Duration.ofSeconds(interval), Duration.ofSeconds(untilEarlySlot)))
                .hasSeconds(expected);
    }
}
