package io.timecoin.simulator.scenario;

import io.timecoin.simulator.generator.Feature;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * A defect that generated runs must find, and the features without which a run hardly does. Skipping the other seeds
 * only saves time.
 */
record Planted(Defect defect, Set<Feature> needs) {
    /** Several times what the rarest situation and the best hidden defect need. */
    static final int SEEDS = 500;

    Planted(Defect defect, Feature... needs) {
        this(defect, Set.of(needs));
    }

    /**
     * Begins with the recorded seed. A change to the node or the generator can make that another run, so more follow.
     */
    LongStream seeds() {
        return LongStream.range(defect.firstSeed(), defect.firstSeed() + SEEDS)
                .filter(seed -> GeneratedScenario.featuresOf(seed).containsAll(needs));
    }

    @Override
    public String toString() {
        return defect.name();
    }
}
