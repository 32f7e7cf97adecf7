package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.kubernetes.Timestamps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the workloads of a deleted network of the same name. After {@code kubectl replace --force}, the operator may
 * see the new network at any stage of the old one's garbage collection.
 *
 * @param sets the StatefulSets with the network's name as their label
 * @param pods the Pods with that label
 */
record Predecessor(TimeNetwork network, List<StatefulSet> sets, List<Pod> pods) {

    /**
     * Returns an object left by an earlier network of the same name. Empty once the new network has a StatefulSet of
     * its own, because an old Pod may then be one that this StatefulSet has adopted.
     */
    Optional<HasMetadata> remainder() {
        if (!sets.stream().allMatch(this::isOfEarlierNetwork)) {
            return Optional.empty();
        }
        return Stream.<HasMetadata>concat(pods.stream().filter(this::isGoing), sets.stream()).findFirst();
    }

    private boolean isOfEarlierNetwork(StatefulSet set) {
        return set.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner ->
                        owner.getKind().equals(network.getKind())
                                && !owner.getUid().equals(network.getMetadata().getUid()));
    }

    /**
     * Whether the Pod belongs to the earlier network and will be deleted. A Pod without an owner will not: the new
     * network's StatefulSet adopts it.
     */
    private boolean isGoing(Pod pod) {
        return Timestamps.createdAt(pod).isBefore(Timestamps.createdAt(network))
                && (pod.isMarkedForDeletion() || !pod.getMetadata().getOwnerReferences().isEmpty());
    }
}
