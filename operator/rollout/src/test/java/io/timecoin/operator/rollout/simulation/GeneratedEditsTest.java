package io.timecoin.operator.rollout.simulation;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@link RolloutProperties} hold for generated sequences of edits, and each sequence reaches its spec. */
@Tag("slow")
class GeneratedEditsTest {
    private static final int SEQUENCES_PER_SEED = 10;
    private static final int SEEDS = Integer.getInteger("simulation.seeds", 4);

    static IntStream sequences() {
        return IntStream.range(0, SEQUENCES_PER_SEED * SEEDS);
    }

    @ParameterizedTest
    @MethodSource("sequences")
    void thePropertiesHold(int seed) {
        new EditSequence(seed).run(seed % 2 == 1);
    }

    /** Each found a wait that named nothing to do, or one canary too many. */
    @ParameterizedTest
    @ValueSource(ints = {3, 28, 668, 747, 1131, 3434})
    void theyHoldForSequencesThatFoundAFault(int seed) {
        new EditSequence(seed).run(false);
    }

    /** In each, a masternode that an interrupted wave had restarted was called lost. */
    @ParameterizedTest
    @ValueSource(ints = {5, 43, 263, 333})
    void theyHoldForSequencesWithClusterEventsThatFoundAFault(int seed) {
        new EditSequence(seed).run(true);
    }
}
