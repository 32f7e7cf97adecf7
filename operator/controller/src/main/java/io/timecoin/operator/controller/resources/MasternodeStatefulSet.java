package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.ReclaimPolicy;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Builds the StatefulSet of one masternode. Each masternode has a StatefulSet of its own with one replica, so that it
 * can run another revision than the others during a rollout, and mounts only its own key.
 *
 * <p>The update strategy is OnDelete, so Kubernetes never restarts a Pod because its template has changed. The operator
 * deletes the Pods itself, because only it knows how many the quorum can tolerate losing.
 */
public final class MasternodeStatefulSet {
    private MasternodeStatefulSet() {}

    /**
     * Builds the StatefulSet of a masternode at a revision.
     *
     * @param genesis the genesis hash of its chain
     * @param isHibernated whether it is hibernated: scaled to zero, with its volume kept
     * @throws IllegalArgumentException if the revision has no template for the masternode's pool
     */
    public static StatefulSet of(
            TimeNetwork network,
            MasternodeIdentity masternode,
            RevisionContent revision,
            VolumeClaim claim,
            String genesis,
            boolean isHibernated) {
        Names names = Names.of(network);
        SortedMap<String, String> selected = Labels.selectingPods(names.network());
        selected.put(Labels.MASTERNODE, masternode.name());
        SortedMap<String, String> stamped = masternode.labels(names.network());
        stamped.put(Labels.REVISION, revision.id());
        return new StatefulSetBuilder()
                .withMetadata(Metadata.owned(network, names.statefulSet(masternode.name()), stamped))
                .editMetadata()
                .addToAnnotations(Labels.GENESIS, genesis)
                .addToAnnotations(Labels.PUBLIC_KEY, masternode.key().toHex())
                .endMetadata()
                .withNewSpec()
                .withReplicas(isHibernated ? 0 : 1)
                .withServiceName(names.peerService())
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .endUpdateStrategy()
                .withNewSelector()
                .withMatchLabels(selected)
                .endSelector()
                .withNewPersistentVolumeClaimRetentionPolicy()
                .withWhenDeleted(whenDeleted(claim.reclaim()))
                .withWhenScaled("Retain")
                .endPersistentVolumeClaimRetentionPolicy()
                .withTemplate(template(masternode, revision, stamped, names))
                .withVolumeClaimTemplates(
                        claim(Labels.ofMasternode(names.network(), masternode.name(), masternode.pool()), claim))
                .endSpec()
                .build();
    }

    /**
     * Reads the masternode's identity from a StatefulSet's metadata. Empty if that metadata is missing, as it may be
     * for a masternode of the genesis.
     */
    public static Optional<MasternodeIdentity> identity(StatefulSet live) {
        return Labels.findAnnotation(live, Labels.PUBLIC_KEY)
                .flatMap(MasternodeStatefulSet::publicKey)
                .flatMap(key -> MasternodeIdentity.of(live, key));
    }

    private static Optional<PublicKey> publicKey(String digits) {
        try {
            return Optional.of(PublicKey.fromHex(digits));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /** Returns the reclaim policy that the StatefulSet currently has. */
    public static ReclaimPolicy reclaim(StatefulSet live) {
        String written = live.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted();
        return whenDeleted(ReclaimPolicy.DELETE).equals(written) ? ReclaimPolicy.DELETE : ReclaimPolicy.RETAIN;
    }

    /** Builds the claim of a StatefulSet as its controller would, which then uses it instead of creating one. */
    public static PersistentVolumeClaim claimOf(StatefulSet set, Names names) {
        return set.getSpec()
                .getVolumeClaimTemplates()
                .getFirst()
                .edit()
                .editMetadata()
                .withName(names.claim(Labels.find(set, Labels.MASTERNODE).orElseThrow()))
                .withNamespace(set.getMetadata().getNamespace())
                .endMetadata()
                .build();
    }

    /** The value of {@code whenDeleted} in the retention policy. */
    public static String whenDeleted(ReclaimPolicy reclaim) {
        return TimeNetworkCodec.text(reclaim);
    }

    private static PodTemplateSpec template(
            MasternodeIdentity masternode, RevisionContent revision, Map<String, String> labels, Names names) {
        PodTemplateSpec template = revision.pools().get(masternode.pool());
        if (template == null) {
            throw new IllegalArgumentException(
                    "revision %s does not know pool %s".formatted(revision.id(), masternode.pool()));
        }
        return new PodTemplateSpecBuilder(template)
                .editMetadata()
                .addToLabels(labels)
                .endMetadata()
                .editSpec()
                .editMatchingVolume(volume -> Names.KEY_VOLUME.equals(volume.getName()))
                .editSecret()
                .withSecretName(names.keySecret(masternode.name()))
                .endSecret()
                .endVolume()
                .endSpec()
                .build();
    }

    private static PersistentVolumeClaim claim(SortedMap<String, String> labels, VolumeClaim claim) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(Names.DATA_VOLUME)
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .withAccessModes(claim.accessMode())
                .withStorageClassName(claim.storageClassName())
                .withNewResources()
                .withRequests(Map.of("storage", new Quantity(claim.size())))
                .endResources()
                .endSpec()
                .build();
    }
}
