package io.timecoin.simulator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.simulator.model.DrainModel.Payer;
import io.timecoin.simulator.model.DrainModel.Weakness;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DrainModelTest {
    @ParameterizedTest
    @EnumSource
    void aBusyChainClosesInTime(Payer payer) {
        Explorer.Result result = Explorer.explore(new DrainModel(payer, Weakness.NONE));

        assertThat(result.violation()).as("after %s", result.trace()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aWeakenedRuleKeepsTheSetOpen(Weakness weakness) {
        Payer payer = weakness == Weakness.REFILLS_AFTER_AN_OVERFLOW ? Payer.OVERFILLING : Payer.ORDINARY;

        assertThat(Explorer.explore(new DrainModel(payer, weakness)).violation()).contains(DrainModel.TOO_LATE);
    }
}
