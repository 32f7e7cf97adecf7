package io.timecoin.console.page;

import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.platform.health.RolloutProgress;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.network.RevisionFields;
import io.timecoin.operator.rollout.status.ConditionStatus;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.List;
import java.util.Optional;

/**
 * A change of the spec whose rollout has not begun, as during a pause or outside the window.
 *
 * @param changes the fields in which it differs from the stable revision
 */
record PendingRollout(String image, List<String> changes) {
    private static final String IMAGE = "image";

    static Optional<PendingRollout> of(NetworkSnapshot snapshot) {
        HealthSummary health = snapshot.health();
        StableRevision stable = health.status().stable();
        boolean isIncomplete =
                ConditionType.ROLLOUT_COMPLETE
                        .findIn(health.status())
                        .filter(ConditionStatus.FALSE::matches)
                        .isPresent();
        if (stable == null || !isIncomplete) {
            return Optional.empty();
        }
        TimeNetworkSpec spec = snapshot.network().getSpec();
        String desired = Revision.of(spec).id();
        boolean hasBegun =
                desired.equals(target(health, stable))
                        || desired.equals(health.status().failedRevision())
                        || health.activeRollout().map(RolloutStatus::revision).equals(Optional.of(desired));
        return hasBegun
                ? Optional.empty()
                : Optional.of(
                        new PendingRollout(spec.image(), RevisionFields.of(stable).changesIn(RevisionFields.of(spec))));
    }

    /** Returns the revision that the masternodes run, or are moving to. */
    private static String target(HealthSummary health, StableRevision stable) {
        return health.rolloutProgress()
                .filter(progress -> !progress.isRollback())
                .map(RolloutProgress::rollout)
                .map(RolloutStatus::revision)
                .orElse(stable.revision());
    }

    /** Names the image, and the other fields that change. */
    String describe() {
        List<String> others = changes.stream().filter(path -> !path.equals(IMAGE)).toList();
        return others.isEmpty() ? image : "%s with a change of %s".formatted(image, MessageText.abbreviate(others));
    }
}
