package io.timecoin.operator.controller.storage;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.timecoin.operator.platform.kubernetes.Timestamps;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.text.MessageText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports claims that get no volume because the cluster has no default StorageClass. Kubernetes writes the default into
 * every unbound claim that names no class, so the claims show this even to an operator that may not read classes. It is
 * no reason to refuse a network: such claims also bind to PersistentVolumes that somebody creates by hand.
 */
public final class UnboundClaims {
    /** Kubernetes looks for a volume or a default class for each unbound claim every 15 seconds. */
    private static final Duration BINDING_TIME = Duration.ofSeconds(20);

    private UnboundClaims() {}

    /** Returns the condition, while a claim has waited for a default class longer than binding takes. */
    public static Optional<ConditionResult> condition(List<PersistentVolumeClaim> claims, Instant now) {
        List<PersistentVolumeClaim> overdue =
                claims.stream().filter(claim -> now.isAfter(Timestamps.createdAt(claim).plus(BINDING_TIME))).toList();
        return explain(overdue)
                .map(message ->
                        ConditionResult.no(
                                ConditionType.VOLUMES_MATCH, ConditionReason.STORAGE_CLASS_MISSING, message));
    }

    /** Says which of the claims wait for a default class, and what to do; empty if none does. */
    public static Optional<String> explain(List<PersistentVolumeClaim> claims) {
        List<String> waiting =
                claims.stream()
                        .filter(UnboundClaims::waitsForClass)
                        .map(claim -> claim.getMetadata().getName())
                        .toList();
        return waiting.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the cluster has no default StorageClass, so there is no volume for %s: make a class the default with kubectl annotate --overwrite storageclass CLASS %s=true"
                                .formatted(MessageText.abbreviate(waiting), StorageClasses.IS_DEFAULT));
    }

    private static boolean waitsForClass(PersistentVolumeClaim claim) {
        return claim.getSpec().getStorageClassName() == null
                && claim.getSpec().getVolumeName() == null
                && !claim.isMarkedForDeletion();
    }
}
