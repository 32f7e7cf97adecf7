package io.timecoin.operator.rollout.plan;

import io.timecoin.crds.v1alpha1.MaxUnavailable;
import io.timecoin.crds.v1alpha1.spec.RolloutSpec;
import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.operator.rollout.network.Quorum;
import java.util.Optional;

/**
 * Holds the configured limits on the size of a wave.
 *
 * @param reserve budget kept for an unrelated failure; by default none while the fault tolerance is low
 * @param canary the number of masternodes that are upgraded before all others
 */
public record WaveLimits(
        RolloutStrategy strategy, MaxUnavailable maxUnavailable, Optional<Integer> reserve, int canary) {

    /** From this fault tolerance on (n ≥ 18), the default reserve is one. */
    private static final int SPARE_WITH_RESERVE = 6;

    /** The limits of a spec, with the strategy that is in use. */
    public static WaveLimits of(RolloutSpec spec, RolloutStrategy strategy) {
        return new WaveLimits(strategy, spec.maxUnavailable(), Optional.ofNullable(spec.reserve()), spec.canary());
    }

    /** Returns the limits of a rollback, whose waves are as wide as the quorum allows. */
    public static WaveLimits ofRollback(RolloutStrategy strategy) {
        return new WaveLimits(strategy, new MaxUnavailable.Quorum(), Optional.of(0), 0);
    }

    /** Whether {@code maxUnavailable} exceeds the fault tolerance, so that the width is clamped. */
    public boolean exceeds(Quorum quorum, int own) {
        return !(maxUnavailable instanceof MaxUnavailable.Quorum)
                && maxUnavailable.limit(own) > quorum.faultTolerance();
    }

    /**
     * Returns how many live voters a wave restarts: min(maxUnavailable, max(1, budget − reserve)), or 0 without budget.
     *
     * @param own the number of own masternodes, of which maxUnavailable may be a percentage
     * @param budget n − q − down
     */
    public int width(Quorum quorum, int own, int budget) {
        if (budget < 1) {
            return 0;
        }
        int kept = reserve.orElse(quorum.faultTolerance() < SPARE_WITH_RESERVE ? 0 : 1);
        int widest = Math.max(1, budget - kept);
        return switch (strategy) {
            case PARALLEL -> Math.min(maxUnavailable.limit(own), widest);
            case ONE_BY_ONE -> 1;
            case ALL_AT_ONCE -> quorum.members();
        };
    }
}
