package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Simulates a provisioner: gives each claim its requested volume, and expands it on request. */
final class VolumeController {
    private final KubernetesClient client;
    private final Watches watches;
    private final String namespace;

    VolumeController(KubernetesClient client, Watches watches, String namespace) {
        this.client = client;
        this.watches = watches;
        this.namespace = namespace;
    }

    /** A stale cached claim causes a conflict, and is retried in a later step. */
    void step() {
        watches.all(PersistentVolumeClaim.class, namespace).stream()
                .filter(claim -> !isServed(claim))
                .forEach(this::serve);
    }

    private static boolean isServed(PersistentVolumeClaim claim) {
        return claim.getSpec().getResources().getRequests().equals(claim.getStatus().getCapacity());
    }

    private void serve(PersistentVolumeClaim claim) {
        client.resource(
                        new PersistentVolumeClaimBuilder(claim)
                                .editStatus()
                                .withPhase("Bound")
                                .withCapacity(claim.getSpec().getResources().getRequests())
                                .endStatus()
                                .build())
                .updateStatus();
    }
}
