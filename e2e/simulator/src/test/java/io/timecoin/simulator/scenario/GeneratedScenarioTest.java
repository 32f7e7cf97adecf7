package io.timecoin.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.check.SituationCounter;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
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

    /** Several checkers may see a defect first, so each violation is a regular expression here. */
    static final List<Defect> DEFECTS =
            List.of(
                    new Defect(
                            "the takeover ignores reported payments",
                            "node.finality.handover.Takeover",
                            "checkReported",
                            new Defect.DoesNothing(),
                            Scenario.GENERATED,
                            "completes the lock handover|reports on set"),
                    new Defect(
                            "a repaired key approves below its old head",
                            "node.core.consensus.DoubleSignProtection",
                            "approvesFrom",
                            new Defect.Returns(0L),
                            Scenario.GENERATED,
                            "and lacks the blocks"),
                    new Defect(
                            "a reported payment waits for a parent that is locked",
                            "node.finality.handover.Takeover",
                            "takeOwn",
                            new Defect.CallReturns("take", false),
                            Scenario.GENERATED,
                            "completes the lock handover"),
                    new Defect(
                            "cheap payments take all of the blocks' space",
                            "node.finality.admission.LeftoverSpace",
                            "fitsNextBlock",
                            new Defect.Returns(true),
                            Scenario.HOSTILE_PAYER,
                            "an ordinary payment is final"),
                    new Defect(
                            "locks are ignored",
                            "node.finality.approval.Approvals",
                            "mayLock",
                            new Defect.Returns(true),
                            Scenario.GENERATED,
                            "and its rival"),
                    new Defect(
                            "a lock report is empty",
                            "node.finality.handover.LockedTransactions",
                            "isDecided",
                            new Defect.CallReturns("anyMatch", true),
                            Scenario.GENERATED,
                            "reports on set|from its statement"),
                    new Defect(
                            "a voter prevotes against its lock",
                            "node.consensus.Rounds",
                            "mayPrevote",
                            new Defect.Returns(true),
                            Scenario.GENERATED,
                            "against its Lock"),
                    new Defect(
                            "signatures of votes are not verified",
                            "node.certificate.commit.ConsensusVerifier",
                            "faultOfSignature",
                            new Defect.Returns(Optional.empty()),
                            Scenario.GENERATED,
                            "certificate is invalid|two certificates|without a quorum"),
                    new Defect(
                            "a finality certificate needs no quorum",
                            "node.certificate.finality.FinalityVerifier",
                            "faultOf",
                            new Defect.CallReturns("quorum", 1),
                            Scenario.GENERATED,
                            "stores an invalid certificate"),
                    new Defect(
                            "every shutdown is granted",
                            "node.shutdown.ShutdownGrant",
                            "tryGrant",
                            new Defect.Returns(true),
                            Scenario.GENERATED,
                            "grants a shutdown"),
                    new Defect(
                            "a survivor keeps signing",
                            "node.recovery.RecoveryTracker",
                            "suspension",
                            new Defect.Returns(Optional.empty()),
                            Scenario.GENERATED,
                            "after its statement"),
                    new Defect(
                            "a lost disk is not noticed",
                            "node.core.consensus.DoubleSignProtection",
                            "hasSignedRecently",
                            new Defect.Returns(false),
                            Scenario.GENERATED,
                            "although its lost store"),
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
                .hasValueSatisfying(
                        printed -> assertThat(printed).containsPattern(defect.violation()));
    }
}
