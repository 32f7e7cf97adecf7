package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import java.util.Map;
import java.util.Optional;

/** Decides whether a preflight waits for the pull of an image, without which a restarted masternode would stay down. */
final class PreflightPull {
    private static final String FAILED = " failed: ";

    private PreflightPull() {}

    /**
     * Describes the pull that the masternodes need and that has not succeeded; empty if there is none. The stored
     * description stays between two attempts, when a host reports no error or a check has no host.
     *
     * @param results by pool
     */
    static Optional<String> awaited(
            ReconcileContext context, PreflightStatus running, Map<String, PreflightResult> results) {
        Optional<String> stored = Optional.ofNullable(running.message());
        Optional<String> unfinished = Optional.empty();
        for (String pool : running.pools()) {
            if (results.get(pool) instanceof PreflightResult.Pulling pull
                    && (pull.isPulledAtEveryStart() || isNewToHosts(context))) {
                String subject = "pool %s: the pull of %s".formatted(pool, context.target().image());
                if (pull.error().isPresent()) {
                    return Optional.of(subject + FAILED + pull.error().get());
                }
                if (pull.obstacle().isPresent()) {
                    return Optional.of(
                            "pool %s: the container of %s was not created: %s"
                                    .formatted(pool, context.target().image(), pull.obstacle().get()));
                }
                unfinished = unfinished.or(() -> Optional.of(subject + " has not finished"));
            }
        }
        if (unfinished.isPresent()) {
            return Optional.of(
                    stored.filter(text -> text.contains(context.target().image() + FAILED)).orElse(unfinished.get()));
        }
        return stored.filter(_ -> results.values().stream().allMatch(PreflightResult.Delayed.class::isInstance));
    }

    /** Kubernetes may check other credentials with the registry even on a host that has the image. */
    private static boolean isNewToHosts(ReconcileContext context) {
        return !context.isRestartOnStable()
                && (!context.stable().map(Revision::image).equals(Optional.of(context.target().image()))
                        || context.current().changes().contains("imagePullSecrets"));
    }
}
