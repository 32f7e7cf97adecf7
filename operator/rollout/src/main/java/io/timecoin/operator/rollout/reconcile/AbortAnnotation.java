package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Interprets the annotation that aborts a rollout. As with {@link Promotions}, its value is the revision, a value that
 * predates the rollout is ignored, and a new one may add {@code @} and any text. Each value is handled once.
 */
public final class AbortAnnotation {
    public static final String ANNOTATION = "time-coin.io/abort";

    private AbortAnnotation() {}

    /**
     * Whether a rollout is in progress, or has failed without a completed rollback, so that masternodes may not run the
     * stable revision.
     */
    public static boolean isAbortable(RolloutStatus rollout) {
        RolloutPhase phase = RolloutPhase.of(rollout);
        return !(phase instanceof RolloutPhase.Complete || phase instanceof RolloutPhase.RolledBack);
    }

    /** A value of the annotation that aborts this rollout. */
    public static String valueFor(RolloutStatus rollout) {
        String stale = Objects.requireNonNullElse(rollout.staleAbort(), "");
        return rollout.revision().equals(stale) ? rollout.revision() + "@again" : rollout.revision();
    }

    /** Whether the annotation has a value that has not been handled yet. */
    public static boolean isPending(RolloutStatus rollout, Map<String, String> annotations) {
        String value = annotations.get(ANNOTATION);
        return value != null && !value.equals(rollout.staleAbort());
    }

    /** Why the last rollout cannot be aborted, and what to do instead; empty if it can. */
    public static Optional<String> refusal(TimeNetworkStatus status) {
        StableRevision stable = status.stable();
        RolloutStatus rollout = status.rollout();
        if (stable == null) {
            return Optional.of(
                    "no rollout has completed, so there is no stable revision to return to; correct the spec");
        }
        if (rollout == null || !isAbortable(rollout)) {
            return Optional.of("no rollout is in progress, paused or failed; to undo a completed one, revert the spec");
        }
        return rollout.revision().equals(stable.revision())
                ? Optional.of("the rollout already moves the masternodes to the stable revision")
                : KnownRules.refusal(status, stable.image());
    }
}
