package io.timecoin.node.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nobody's maintenance stops the chain, whatever becomes of messages and processes (consensus.md, Stopping). */
class ShutdownSimulationTest {
    private static final long SEEDS = Long.getLong("simulation.stops", 20);

    @Test
    void whoeverGoesLeavesAQuorumAndEverybodyGoesInTheEnd() {
        assertThat(LongStream.range(0, SEEDS))
                .allSatisfy(seed ->
                        assertThat(new ShutdownSimulation(seed, ShutdownDefect.NONE).run())
                                .isEmpty());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("slow")
    void aPlantedMistakeIsFound(ShutdownDefect defect) {
        assertThat(
                        LongStream.range(0, 2_000)
                                .mapToObj(seed -> new ShutdownSimulation(seed, defect).run())
                                .flatMap(Optional::stream)
                                .findFirst())
                .isPresent();
    }
}
