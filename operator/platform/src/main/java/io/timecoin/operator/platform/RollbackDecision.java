package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.KnownRules;
import java.util.Optional;

/**
 * What a request to roll back does, from {@code timenet rollback} or the console. While a change is pending, it returns
 * to the stable revision and never further. Otherwise it returns to the previous image.
 */
public sealed interface RollbackDecision {
    /**
     * Nothing may be written.
     *
     * @param hasTarget false if the network has nothing to return to
     */
    record Refused(String reason, boolean hasTarget) implements RollbackDecision {}

    /**
     * The writes that roll back. The annotation must not be written after the image, or the new spec supersedes the
     * rollout.
     *
     * @param image the image that runs afterwards
     * @param abort the value for {@link AbortAnnotation#ANNOTATION}, if a rollout is to be aborted
     */
    record Accepted(String image, Optional<String> abort, SpecEffect spec) implements RollbackDecision {
        /** Completes a sentence such as "the console asked to". */
        public String describe() {
            return switch (spec) {
                case SET_IMAGE, ALREADY_STABLE -> "roll back to " + image;
                case KEEPS_CHANGE ->
                        "abort the rollout and return to the stable revision of %s, leaving the change in the spec"
                                .formatted(image);
            };
        }
    }

    /** What a rollback means for the spec. */
    enum SpecEffect {
        /** {@code spec.image} is set to the rollback's image. */
        SET_IMAGE,

        /** The spec names the stable revision already. */
        ALREADY_STABLE,

        /** More than the image changed, so the spec stays as it is and its owner must revert it. */
        KEEPS_CHANGE
    }

    /** Decides from the desired spec and the stored status. */
    static RollbackDecision of(TimeNetworkSpec spec, TimeNetworkStatus status) {
        StableRevision stable = status.stable();
        Optional<RolloutStatus> unresolved = unresolvedRollout(status);
        if (stable == null || (unresolved.isEmpty() && Revision.of(spec).id().equals(stable.revision()))) {
            return toPreviousImage(spec, status);
        }
        return toStable(effectOn(spec, stable), stable, unresolved, status);
    }

    /** A failed rollout stays in the status after its spec was reverted, but is then no longer the failed revision. */
    private static Optional<RolloutStatus> unresolvedRollout(TimeNetworkStatus status) {
        return Optional.ofNullable(status.rollout())
                .filter(rollout ->
                        switch (rollout.step()) {
                            case UPGRADING, FINAL_GATE, ROLLING_BACK, FINAL_GATE_OF_ROLLBACK -> true;
                            case PAUSED, FAILED, ROLLED_BACK -> status.failedRevision() != null;
                            case COMPLETE -> false;
                        });
    }

    private static SpecEffect effectOn(TimeNetworkSpec spec, StableRevision stable) {
        if (!Revision.of(spec, stable.image()).id().equals(stable.revision())) {
            return SpecEffect.KEEPS_CHANGE;
        }
        return spec.image().equals(stable.image()) ? SpecEffect.ALREADY_STABLE : SpecEffect.SET_IMAGE;
    }

    private static RollbackDecision toStable(
            SpecEffect effect, StableRevision stable, Optional<RolloutStatus> unresolved, TimeNetworkStatus status) {
        Optional<String> abort =
                unresolved
                        .filter(AbortAnnotation::isAbortable)
                        .filter(rollout -> !rollout.revision().equals(stable.revision()))
                        .map(AbortAnnotation::valueFor);
        if (abort.isEmpty() && effect == SpecEffect.KEEPS_CHANGE) {
            return new Refused(
                    "there is no rollout to abort, and the spec still holds a change of more than its image:"
                            + " revert it in the manifest, and apply that",
                    true);
        }
        return unlessRefused(
                abort.isPresent() ? AbortAnnotation.refusal(status) : KnownRules.refusal(status, stable.image()),
                new Accepted(stable.image(), abort, effect));
    }

    private static RollbackDecision toPreviousImage(TimeNetworkSpec spec, TimeNetworkStatus status) {
        return status.history().stream()
                .filter(past -> past.outcome() == RolloutOutcome.COMPLETE)
                .map(RolloutRecord::image)
                .filter(image -> !image.equals(spec.image()))
                .findFirst()
                .map(image ->
                        unlessRefused(
                                KnownRules.refusal(status, image),
                                new Accepted(image, Optional.empty(), SpecEffect.SET_IMAGE)))
                .orElseGet(() ->
                        new Refused(
                                "no rollout has completed with another image: there is nothing to go back to", false));
    }

    private static RollbackDecision unlessRefused(Optional<String> refusal, Accepted accepted) {
        return refusal.<RollbackDecision>map(reason -> new Refused(reason, true)).orElse(accepted);
    }
}
