package io.timecoin.operator.controller.storage;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.ReclaimPolicy;
import io.timecoin.crds.v1alpha1.spec.StorageSpec;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.controller.resources.MasternodeIdentity;
import io.timecoin.operator.controller.resources.VolumeClaim;
import io.timecoin.operator.rollout.status.ConditionReason;
import java.util.List;
import java.util.Optional;

/** Determines the volume claim of each masternode. */
public record VolumeClaims(TimeNetwork network, ClusterView cluster, StorageClasses classes) {

    /**
     * Returns a masternode's claim: that of its live StatefulSet, or else the one that the spec asks for.
     *
     * @throws IncidentException if the storage class of a new volume does not exist
     */
    public VolumeClaim of(MasternodeIdentity masternode, Optional<StatefulSet> live)
            throws IncidentException {
        ReclaimPolicy reclaim =
                new VolumePolicy(network, cluster)
                        .ofStatefulSet(masternode.pool(), masternode.name(), live);
        if (live.isPresent()) {
            return VolumeClaim.of(live.get(), reclaim);
        }
        StorageSpec wanted = find(masternode.pool()).orElse(StorageSpec.DEFAULT);
        if (cluster.claim(masternode.name()).isEmpty()) {
            requireClass(masternode.pool(), wanted);
        }
        return new VolumeClaim(
                wanted.size(),
                wanted.storageClassName(),
                classes.accessMode(wanted.storageClassName()),
                reclaim);
    }

    /** Returns the claim that goes when this masternode is scaled down; empty if it is retained. */
    public Optional<PersistentVolumeClaim> toDelete(MasternodeIdentity masternode) {
        ReclaimPolicy policy =
                new VolumePolicy(network, cluster).of(masternode.pool(), masternode.name());
        return cluster.claim(masternode.name())
                .filter(claim ->
                        policy == ReclaimPolicy.DELETE && claim.hasOwnerReferenceFor(network))
                .filter(claim -> !claim.isMarkedForDeletion());
    }

    /** Returns a pool's storage spec; empty for a removed pool. */
    Optional<StorageSpec> find(String pool) {
        return pool(pool).map(MasternodePool::storage);
    }

    private Optional<MasternodePool> pool(String name) {
        return network.getSpec().masternodes().stream()
                .filter(known -> known.name().equals(name))
                .findFirst();
    }

    private void requireClass(String pool, StorageSpec wanted) throws IncidentException {
        String name = wanted.storageClassName();
        Optional<List<String>> known = name == null ? Optional.empty() : classes.names();
        if (known.isPresent() && !known.get().contains(name)) {
            throw new IncidentException(
                    ConditionReason.STORAGE_CLASS_MISSING,
                    "storage class %s of pool %s does not exist (there are: %s): create it, or delete this TimeNetwork and create it with one of those"
                            .formatted(
                                    name,
                                    pool,
                                    known.get().isEmpty()
                                            ? "none"
                                            : String.join(", ", known.get())));
        }
    }
}
