package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.status.HoldStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStep;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import java.util.Optional;

/**
 * Where a rollout stands, derived from its stored status.
 *
 * <pre>{@code
 * Starting -> Preflight -> Wave <-> FinalGate -> Complete
 *                          Wave <-> Hold
 * a failure or an abort -> RollbackWave <-> RollbackFinalGate -> RolledBack
 * a restart that is still requested then -> RestartPreflight -> RollbackWave
 * a failure that is not rolled back -> FailedInPlace or Failed
 * }</pre>
 *
 * <p>A change of the spec begins again at {@link Starting}, from any phase.
 */
public sealed interface RolloutPhase {
    /** The masternodes move to the revision of the spec. */
    sealed interface RollingOut extends RolloutPhase {}

    /** No masternode has been restarted for this rollout, and its strategy is not chosen yet. */
    sealed interface BeforeWaves extends RollingOut {}

    /** An image checks the settings, before any masternode restarts with them. */
    sealed interface CheckingSettings extends RolloutPhase {}

    /** Masternodes restart in waves. */
    sealed interface InWaves extends RolloutPhase {}

    /** The gates check the whole network. */
    sealed interface AtFinalGate extends RolloutPhase {}

    /** The masternodes return to the stable revision, after a failure or an abort. */
    sealed interface RollingBack extends RolloutPhase {}

    /** Nothing more happens until the spec changes, unless the rollout is aborted or a failed one turns out healthy. */
    sealed interface Ended extends RolloutPhase {}

    /** It waits to learn whether the chain is live, which decides its strategy. */
    record Starting() implements BeforeWaves {}

    /** The new image checks the settings of each changed pool. */
    record Preflight(PreflightStatus checks) implements BeforeWaves, CheckingSettings {}

    /** A wave of masternodes is planned, restarted or checked by the gates. */
    record Wave() implements RollingOut, InWaves {}

    /** The canaries run the change until the soak has ended, or somebody promotes it. */
    record Hold(HoldStatus hold) implements RollingOut, InWaves {}

    /** No wave is left, and the gates check the whole network. */
    record FinalGate() implements RollingOut, AtFinalGate {}

    /** The stable revision's image checks the settings, before a requested restart on it. */
    record RestartPreflight(PreflightStatus checks) implements RollingBack, CheckingSettings {}

    /** A wave of masternodes returns to the stable revision, or restarts on it. */
    record RollbackWave() implements RollingBack, InWaves {}

    /** All have returned, and the gates check the whole network. */
    record RollbackFinalGate() implements RollingBack, AtFinalGate {}

    /** Every gate has passed, and the revision is the stable one. */
    record Complete() implements Ended {}

    /** The stable revision runs again, after a failure or, if {@code isAborted}, the abort annotation. */
    record RolledBack(boolean isAborted) implements Ended {}

    /**
     * It has failed, and leaves the masternodes as they are for a person to look at. The status calls this {@code
     * Paused}.
     */
    record FailedInPlace() implements Ended {}

    /** It has failed with nothing to return to, or its rollback has failed too. */
    record Failed() implements Ended {}

    /** Returns the phase of a rollout. {@code rollout.paused} and hibernation suspend a phase, and do not change it. */
    static RolloutPhase of(RolloutStatus rollout) {
        return switch (rollout.step()) {
            case UPGRADING -> ofUpgrade(rollout);
            case FINAL_GATE -> new FinalGate();
            case ROLLING_BACK ->
                    restartPreflight(rollout)
                            .filter(checks -> checks.step() == PreflightStep.RUNNING)
                            .<RolloutPhase>map(RestartPreflight::new)
                            .orElseGet(RollbackWave::new);
            case FINAL_GATE_OF_ROLLBACK -> new RollbackFinalGate();
            case COMPLETE -> new Complete();
            case ROLLED_BACK -> new RolledBack(rollout.abortedAt() != null);
            case PAUSED -> new FailedInPlace();
            case FAILED -> new Failed();
        };
    }

    /** Whether the rollout is in progress. */
    static boolean isActive(RolloutStatus rollout) {
        return !(of(rollout) instanceof Ended);
    }

    /** Returns the preflight of the restart on the stable revision, if the rollback has come that far. */
    static Optional<PreflightStatus> restartPreflight(RolloutStatus rollout) {
        return Optional.ofNullable(rollout.preflight()).filter(checks -> checks.revision() != null);
    }

    private static RolloutPhase ofUpgrade(RolloutStatus rollout) {
        PreflightStatus preflight = rollout.preflight();
        HoldStatus hold = rollout.hold();
        if (preflight != null && preflight.step() == PreflightStep.RUNNING) {
            return new Preflight(preflight);
        }
        if (hold != null && hold.promotedAt() == null) {
            return new Hold(hold);
        }
        return rollout.strategy() == null ? new Starting() : new Wave();
    }
}
