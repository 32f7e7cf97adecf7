package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.consensus.TimedSimulation.Conditions;
import io.timecoin.node.simulation.Seeds;
import io.timecoin.node.simulation.Violation;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulations find each planted consensus defect (node-image/FAULTS.md). */
@Tag("slow")
class PlantedDefectsTest {
    private static final int SEEDS = 4_000;
    private static final int TURNS = 2_500;
    private static final int LOSS_PERCENT = 40;
    private static final Duration BOUND = Duration.ofMinutes(10);

    @ParameterizedTest
    @CsvSource({
        "NO_LOCK_RULE, 4, 1, 120, two blocks are decided",
        "STATE_LOST_AT_RESTART, 4, 1, 2, a member signs twice",
        "PROOF_OF_LOCK_NOT_VERIFIED, 4, 1, 280, two blocks are decided",
        "QUORUM_OF_HALF, 5, 1, 141, two blocks are decided"
    })
    void breachesOfSafetyAreFound(Defect defect, int size, int faulty, int seedHint, String breach) {
        Violation found =
                Seeds.firstViolation(
                        SEEDS,
                        seedHint,
                        seed -> new AsynchronousSimulation(seed, size, faulty, 1, defect, false).run(TURNS));

        assertThat(found).hasMessageStartingWith(breach);
    }

    /** Where n − q = f + 1, one crash can leave no member that resends the votes that a lagging member lacks. */
    @ParameterizedTest
    @CsvSource({"3, 1, 2154", "6, 2, 553"})
    void networksThatStickForEverAreFound(int size, int dead, int seedHint) {
        Conditions conditions = new Conditions(size, 0, dead, 1, Duration.ofSeconds(15), LOSS_PERCENT, 30);

        Violation found =
                Seeds.firstViolation(
                        SEEDS,
                        seedHint,
                        seed ->
                                new TimedSimulation(seed, conditions, Defect.OWN_MESSAGES_ONLY_RESENT, false)
                                        .run(BOUND));

        assertThat(found).hasMessageStartingWith("no progress");
    }
}
