package io.timecoin.operator.controller.observe;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;

/** Reads the scheduler's verdict on Pods. */
public final class PodScheduling {
    private PodScheduling() {}

    /** Returns why one of the Pods has no host. That may pass, for example once its volume is provisioned. */
    public static Optional<String> unschedulable(List<Pod> pods) {
        return pods.stream()
                .flatMap(pod ->
                        pod.getStatus().getConditions().stream()
                                .filter(condition -> "Unschedulable".equals(condition.getReason()))
                                .map(condition ->
                                        "Pod %s is unschedulable: %s"
                                                .formatted(pod.getMetadata().getName(), condition.getMessage())))
                .findFirst();
    }
}
