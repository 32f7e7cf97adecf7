package io.timecoin.operator.controller.storage;

import static java.util.Objects.requireNonNull;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.text.MessageText;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Expands volumes to the size in the spec, online and without restarting Pods. */
public final class VolumeExpansion {

    private static final String STORAGE = "storage";

    /** HTTP status for a change that is well-formed but invalid. */
    private static final int UNPROCESSABLE = 422;

    private final TimeNetwork network;
    private final ClusterView cluster;
    private final Applier applier;
    private final StorageClasses classes;
    private final List<String> refused = new ArrayList<>();
    private final List<String> growing = new ArrayList<>();
    private final List<String> larger = new ArrayList<>();

    public VolumeExpansion(
            TimeNetwork network, ClusterView cluster, Applier applier, StorageClasses classes) {
        this.network = network;
        this.cluster = cluster;
        this.applier = applier;
        this.classes = classes;
    }

    /** Requests any missing expansion, and returns whether every volume has its desired size, as a condition. */
    public ConditionResult expand() {
        VolumeClaims claims = new VolumeClaims(network, cluster, classes);
        List<PersistentVolumeClaim> all = cluster.all(PersistentVolumeClaim.class);
        for (PersistentVolumeClaim claim : all) {
            Labels.find(claim, Labels.POOL)
                    .flatMap(claims::find)
                    .ifPresent(storage -> expand(claim, storage.size()));
        }
        if (!refused.isEmpty()) {
            return ConditionResult.no(
                    ConditionType.VOLUMES_MATCH,
                    ConditionReason.VOLUME_GROWTH_REFUSED,
                    MessageText.abbreviate(refused)
                            + "; revert storage.size, set allowVolumeExpansion on the class, or add a pool with another class and shrink this one");
        }
        if (growing.isEmpty() && !larger.isEmpty()) {
            return ConditionResult.no(
                    ConditionType.VOLUMES_MATCH,
                    ConditionReason.VOLUMES_LARGER,
                    MessageText.abbreviate(larger)
                            + "; a volume cannot shrink, so only new ones get the smaller size");
        }
        return growing.isEmpty()
                ? ConditionResult.yes(
                        ConditionType.VOLUMES_MATCH,
                        ConditionReason.AS_EXPECTED,
                        MessageText.count(all.size(), "volume") + " as large as the spec asks for")
                : ConditionResult.no(
                        ConditionType.VOLUMES_MATCH,
                        ConditionReason.VOLUMES_GROWING,
                        MessageText.abbreviate(growing));
    }

    private void expand(PersistentVolumeClaim claim, String size) {
        Quantity wanted = new Quantity(size);
        String measured =
                "%s has %s, wants %s"
                        .formatted(claim.getMetadata().getName(), capacity(claim), size);
        if (isSmaller(requested(claim), wanted) && !isBound(claim)) {
            growing.add(measured + " as soon as it is bound");
        } else if (isSmaller(requested(claim), wanted)) {
            requestExpansion(claim, size)
                    .ifPresentOrElse(
                            why -> refused.add(measured + ": " + why), () -> growing.add(measured));
        } else if (isSmaller(capacity(claim), wanted)) {
            growing.add(measured);
        } else if (isSmaller(wanted, requested(claim))) {
            larger.add(
                    "%s asks for %s, the spec for %s"
                            .formatted(claim.getMetadata().getName(), requested(claim), size));
        }
    }

    /** Requests the size, and returns the reason if that is refused. */
    private Optional<String> requestExpansion(PersistentVolumeClaim claim, String size) {
        String storageClass = claim.getSpec().getStorageClassName();
        if (classes.forbidsExpansion(storageClass)) {
            return Optional.of(
                    "%s does not allow volume expansion"
                            .formatted(
                                    storageClass == null
                                            ? "the storage class"
                                            : "storage class " + storageClass));
        }
        try {
            applier.expand(claim, size);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN && e.getCode() != UNPROCESSABLE) {
                throw e;
            }
            return Optional.of(
                    e.getStatus() == null ? "refused" : String.valueOf(e.getStatus().getMessage()));
        }
    }

    private static boolean isBound(PersistentVolumeClaim claim) {
        return claim.getStatus() != null && "Bound".equals(claim.getStatus().getPhase());
    }

    private static Quantity requested(PersistentVolumeClaim claim) {
        return requireNonNull(
                claim.getSpec().getResources().getRequests().get(STORAGE),
                "a claim asks for storage");
    }

    /** Returns the claim's capacity, or its request until it is bound. */
    private static Quantity capacity(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .map(status -> status.getCapacity())
                .map(capacity -> capacity.get(STORAGE))
                .orElseGet(() -> requested(claim));
    }

    private static boolean isSmaller(Quantity one, Quantity other) {
        return one.getNumericalAmount().compareTo(other.getNumericalAmount()) < 0;
    }
}
