package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/**
 * Simulates a provisioner: gives each claim its requested volume, expands it on request, and lets a deleted one go
 * after its Pod.
 */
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
        watches.all(PersistentVolumeClaim.class, namespace).stream()
                .filter(claim -> claim.isMarkedForDeletion() && !isMounted(claim))
                .forEach(claim ->
                        client.resource(claim)
                                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}"));
    }

    private boolean isMounted(PersistentVolumeClaim claim) {
        String pod = claim.getMetadata().getName().replaceFirst("^data-", "");
        return watches.find(Pod.class, namespace, pod).isPresent();
    }

    private static boolean isServed(PersistentVolumeClaim claim) {
        return claim.getSpec().getResources().getRequests().equals(claim.getStatus().getCapacity());
    }

    /** As in Kubernetes, a claim names its volume before it is bound. */
    private void serve(PersistentVolumeClaim claim) {
        PersistentVolumeClaim named =
                claim.getSpec().getVolumeName() != null
                        ? claim
                        : client.resource(
                                        new PersistentVolumeClaimBuilder(claim)
                                                .editSpec()
                                                .withVolumeName("pvc-" + claim.getMetadata().getUid())
                                                .endSpec()
                                                .build())
                                .update();
        client.resource(
                        new PersistentVolumeClaimBuilder(named)
                                .editStatus()
                                .withPhase("Bound")
                                .withCapacity(claim.getSpec().getResources().getRequests())
                                .endStatus()
                                .build())
                .updateStatus();
    }
}
