package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects that a masternode must restart although its revision is unchanged. */
public final class RestartRequest {
    /** The Pod template annotation that {@code kubectl rollout restart} writes. */
    static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

    /** How long an online file system resize may take before a restart is assumed necessary. */
    private static final Duration ONLINE_RESIZE_TIMEOUT = Duration.ofMinutes(5);

    private RestartRequest() {}

    /** Whether a restart was requested after the Pod was created, or a volume resize is waiting for one. */
    public static boolean isPending(
            Pod pod,
            Optional<StatefulSet> set,
            Optional<PersistentVolumeClaim> claim,
            Instant now) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && (set.filter(known -> isRequested(known, pod)).isPresent()
                        || claim.filter(known -> waitsForRestart(known, pod, now)).isPresent());
    }

    private static boolean isRequested(StatefulSet set, Pod pod) {
        Optional<String> asked =
                Optional.ofNullable(set.getSpec().getTemplate().getMetadata().getAnnotations())
                        .map(all -> all.get(RESTARTED_AT));
        return asked.isPresent() && !asked.equals(Labels.findAnnotation(pod, RESTARTED_AT));
    }

    /** Ignores a Pod created after the resize became pending: another restart would not help. */
    private static boolean waitsForRestart(PersistentVolumeClaim claim, Pod pod, Instant now) {
        return Stream.ofNullable(claim.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> "FileSystemResizePending".equals(condition.getType()))
                .filter(condition -> "True".equals(condition.getStatus()))
                .map(PersistentVolumeClaimCondition::getLastTransitionTime)
                .flatMap(Stream::ofNullable)
                .map(Instant::parse)
                .anyMatch(since ->
                        since.plus(ONLINE_RESIZE_TIMEOUT).isBefore(now)
                                && new PodStatusView(pod).createdAt().isBefore(since));
    }
}
