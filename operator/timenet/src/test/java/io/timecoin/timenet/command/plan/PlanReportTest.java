package io.timecoin.timenet.command.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.forecast.ChangePlan;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanReportTest {
    @ParameterizedTest
    @CsvSource({"0, 1s", "119, 119s", "149, 2m", "1063, 18m"})
    void aLongEstimateIsGivenInMinutes(long seconds, String printed) {
        assertThat(PlanReport.rounded(new ChangePlan.Estimate(Duration.ofSeconds(seconds), false)))
                .hasToString(printed);
    }
}
