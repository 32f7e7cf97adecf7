package io.timecoin.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.check.SituationCounter;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests the generator: a run without violations means little unless it reaches rare situations and finds planted defects. */
@Tag("nightly")
class GeneratedScenarioTest {
    /** Several times what the rarest situation and the best hidden defect need. */
    private static final int SEEDS = 500;

    static final List<Defect> DEFECTS =
            List.of(
                    new Defect(
                            "the takeover ignores reported payments",
                            "node.finality.handover.Takeover",
                            "checkReported",
                            new Defect.DoesNothing(),
                            Scenario.GENERATED,
                            "completes the lock handover"),
                    new Defect(
                            "validation forgets spent outputs",
                            "node.chain.BlockSpends",
                            "find",
                            new Defect.CallReturns("contains", false),
                            Scenario.GENERATED,
                            "spends an output twice"),
                    new Defect(
                            "the cleaner does not mark payments as confirmed",
                            "node.finality.mempool.PendingTransaction",
                            "confirm",
                            new Defect.DoesNothing(),
                            Scenario.GENERATED,
                            "as pending"));

    private static final DefectiveBuild BUILD = new DefectiveBuild(DEFECTS);

    @Test
    void everyRareSituationIsReached() {
        Set<Situation> missing = EnumSet.allOf(Situation.class);

        for (long seed = 1; seed <= SEEDS && !missing.isEmpty(); seed++) {
            SituationCounter counter = new SituationCounter();
            Scenario.GENERATED.run(new Simulation(seed, List.of(counter)));
            missing.removeAll(counter.counts().keySet());
        }

        assertThat(missing).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("DEFECTS")
    void aPlantedDefectIsFound(Defect defect) throws ReflectiveOperationException {
        assertThat(BUILD.firstViolation(defect, SEEDS))
                .hasValueSatisfying(printed -> assertThat(printed).contains(defect.violation()));
    }
}
