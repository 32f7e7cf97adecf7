package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.Pod;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.controller.resources.Services;
import io.timecoin.operator.rollout.status.ConditionReason;
import java.time.Instant;
import java.util.List;

/** Blocks the reconcile while the namespace, or an earlier network of the same name, is being deleted. */
record DeletionChecks(TimeNetwork network, ClusterView cluster, Applier applier) {
    void run() throws IncidentException {
        handleNamespaceDeletion();
        awaitPredecessor();
    }

    /**
     * Deletes the peer Service if the namespace is terminating. Kubernetes deletes all else only after the Pods, and
     * masternodes that still resolve their peers would wait for each other until their timeout.
     */
    private void handleNamespaceDeletion() throws IncidentException {
        List<Pod> pods = cluster.all(Pod.class);
        if (!pods.isEmpty()
                && pods.stream().allMatch(Pod::isMarkedForDeletion)
                && applier.isNamespaceTerminating()) {
            cluster.find(Services.peers(network)).ifPresent(applier::delete);
            throw new IncidentException(
                    ConditionReason.NAMESPACE_GOING,
                    "namespace %s is being deleted, and the network with it"
                            .formatted(network.getMetadata().getNamespace()));
        }
    }

    /**
     * Waits for the Pods of a deleted network of the same name. They exit once their peers' names stop resolving (see
     * NetworkDeletionDetector in the node); if this network's names resolved, they would wait for each other.
     */
    private void awaitPredecessor() throws IncidentException {
        List<Pod> pods = cluster.all(Pod.class);
        if (!pods.isEmpty() && pods.stream().allMatch(this::belongsToPredecessor)) {
            throw new IncidentException(
                    ConditionReason.PREDECESSOR_GOING,
                    "Pod %s belongs to the TimeNetwork %s that was deleted earlier: waiting for it to terminate"
                            .formatted(
                                    pods.getFirst().getMetadata().getName(),
                                    network.getMetadata().getName()));
        }
    }

    private boolean belongsToPredecessor(Pod pod) {
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return pod.getMetadata().getDeletionTimestamp() != null
                && created.isBefore(Instant.parse(network.getMetadata().getCreationTimestamp()));
    }
}
