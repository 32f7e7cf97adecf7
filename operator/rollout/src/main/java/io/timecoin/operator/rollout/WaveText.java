package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;

/** Names a wave in events, so that a rollback does not read like an upgrade. */
final class WaveText {
    private WaveText() {}

    /** Names the current wave, such as {@code wave 2 of 4} or {@code rollback wave 1 of 1}. */
    static String of(RolloutStatus rollout) {
        return rollout.wave() == 0
                ? "before %s 1".formatted(kind(rollout))
                : "%s %d of %d".formatted(kind(rollout), rollout.wave(), rollout.waves());
    }

    private static String kind(RolloutStatus rollout) {
        if (RolloutPhase.of(rollout) instanceof RolloutPhase.RollingBack) {
            return RolloutPhase.restartPreflight(rollout).isPresent() ? "restart wave" : "rollback wave";
        }
        return "wave";
    }
}
