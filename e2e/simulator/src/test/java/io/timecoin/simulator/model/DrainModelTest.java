package io.timecoin.simulator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.simulator.model.DrainModel.Weakness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DrainModelTest {
    @Test
    void aBusyChainClosesByTheThirdBlock() {
        Explorer.Result result = Explorer.explore(new DrainModel(Weakness.NONE));

        assertThat(result.violation()).as("after %s", result.trace()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aWeakenedRuleKeepsTheSetOpen(Weakness weakness) {
        assertThat(Explorer.explore(new DrainModel(weakness)).violation()).contains(DrainModel.TOO_LATE);
    }
}
