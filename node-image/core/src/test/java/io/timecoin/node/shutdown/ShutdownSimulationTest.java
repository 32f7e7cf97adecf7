package io.timecoin.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Coordinated shutdowns keep a quorum, despite delayed messages and crashes (consensus.md, Stopping). */
class ShutdownSimulationTest {
    @Test
    void whoeverGoesLeavesAQuorumAndEverybodyGoesInTheEnd() {
        Seeds.forEach("simulation.stops", 20, seed -> new ShutdownSimulation(seed, ShutdownDefect.NONE).run());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("slow")
    void aPlantedMistakeIsFound(ShutdownDefect defect) {
        assertThat(Seeds.firstViolation(2_000, 0, seed -> new ShutdownSimulation(seed, defect).run())).isNotNull();
    }
}
