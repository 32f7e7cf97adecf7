package io.timecoin.operator.controller.resources;

import static java.util.Objects.requireNonNull;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.crds.v1alpha1.spec.ReclaimPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Describes the volume claim template of a masternode's StatefulSet.
 *
 * @param storageClassName null for the cluster's default
 * @param accessMode as in a PersistentVolumeClaim
 * @param reclaim whether the volume is retained when its StatefulSet is deleted
 */
public record VolumeClaim(String size, @Nullable String storageClassName, String accessMode, ReclaimPolicy reclaim) {
    /** One Pod at a time may use the volume, wherever it runs. */
    public static final String READ_WRITE_ONCE_POD = "ReadWriteOncePod";

    /** One host at a time may use the volume. */
    public static final String READ_WRITE_ONCE = "ReadWriteOnce";

    /** Returns the same template for a StatefulSet that does not own its claim. */
    public VolumeClaim retained() {
        return new VolumeClaim(size, storageClassName, accessMode, ReclaimPolicy.RETAIN);
    }

    /** Reads the claim template of a live StatefulSet, which is immutable. */
    public static VolumeClaim of(StatefulSet live, ReclaimPolicy reclaim) {
        PersistentVolumeClaimSpec claim = live.getSpec().getVolumeClaimTemplates().getFirst().getSpec();
        return new VolumeClaim(
                requireNonNull(claim.getResources().getRequests().get("storage"), "a claim asks for storage")
                        .toString(),
                claim.getStorageClassName(),
                claim.getAccessModes().getFirst(),
                reclaim);
    }
}
