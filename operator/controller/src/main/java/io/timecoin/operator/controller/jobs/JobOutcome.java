package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.timecoin.crds.v1alpha1.status.RepairStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads from a Job and its Pods how it ended, or why it does not start. */
final class JobOutcome {
    /** Reasons for which the kubelet keeps a container waiting, although nothing but a correction will start it. */
    private static final Set<String> START_FAILURES =
            Set.of(
                    "CreateContainerConfigError",
                    "CreateContainerError",
                    "ErrImageNeverPull",
                    "ErrImagePull",
                    "ImagePullBackOff",
                    "InvalidImageName");

    private JobOutcome() {}

    /** Returns whether a Job is running, has succeeded or has failed. */
    static RepairStep step(Job job) {
        if (hasCondition(job, "Complete")) {
            return RepairStep.SUCCEEDED;
        }
        return hasCondition(job, "Failed") ? RepairStep.FAILED : RepairStep.RUNNING;
    }

    private static boolean hasCondition(Job job, String condition) {
        return job.getStatus() != null
                && job.getStatus().getConditions().stream()
                        .anyMatch(one ->
                                one.getType().equals(condition) && one.getStatus().equals("True"));
    }

    /** Returns why one of a Job's Pods failed: an eviction, or the end of a container. */
    static Optional<String> failure(List<Pod> pods) {
        return pods.stream()
                .flatMap(pod ->
                        Stream.concat(
                                Stream.ofNullable(pod.getStatus().getMessage()),
                                containers(pod)
                                        .filter(one -> !isSidecar(pod, one))
                                        .flatMap(one -> failure(one).stream())))
                .map(String::strip)
                .findFirst();
    }

    /** The log of a container that was killed for its memory does not say so. */
    private static Optional<String> failure(ContainerStatus container) {
        return Optional.ofNullable(container.getState().getTerminated())
                .filter(ended -> ended.getExitCode() != 0)
                .map(ended ->
                        ended.getMessage() == null || "OOMKilled".equals(ended.getReason())
                                ? "container %s ended with exit code %d (%s)"
                                        .formatted(
                                                container.getName(),
                                                ended.getExitCode(),
                                                ended.getReason())
                                : ended.getMessage());
    }

    /** Returns why a container of one of the Pods cannot start. Its Job does not fail for that. */
    static Optional<String> startFailure(List<Pod> pods) {
        return pods.stream()
                .filter(pod -> isInPhase(pod, "Pending"))
                .flatMap(JobOutcome::containers)
                .flatMap(container ->
                        Stream.ofNullable(container.getState().getWaiting())
                                .filter(waiting ->
                                        waiting.getReason() != null
                                                && START_FAILURES.contains(waiting.getReason()))
                                .map(waiting ->
                                        "container %s cannot start: %s: %s"
                                                .formatted(
                                                        container.getName(),
                                                        waiting.getReason(),
                                                        waiting.getMessage())))
                .findFirst();
    }

    /** Returns why one of the Pods has no host. That may pass, for example once its volume is provisioned. */
    static Optional<String> unschedulable(List<Pod> pods) {
        return pods.stream()
                .flatMap(pod ->
                        pod.getStatus().getConditions().stream()
                                .filter(condition -> "Unschedulable".equals(condition.getReason()))
                                .map(condition ->
                                        "Pod %s is unschedulable: %s"
                                                .formatted(
                                                        pod.getMetadata().getName(),
                                                        condition.getMessage())))
                .findFirst();
    }

    /** Whether a Pod has yet to end, and runs nothing but sidecars. */
    static boolean isWaiting(Pod pod) {
        return isInPhase(pod, "Pending")
                && containers(pod)
                        .noneMatch(
                                one -> one.getState().getRunning() != null && !isSidecar(pod, one));
    }

    static boolean isInPhase(Pod pod, String phase) {
        return phase.equals(pod.getStatus().getPhase());
    }

    private static Stream<ContainerStatus> containers(Pod pod) {
        return Stream.concat(
                pod.getStatus().getInitContainerStatuses().stream(),
                pod.getStatus().getContainerStatuses().stream());
    }

    private static boolean isSidecar(Pod pod, ContainerStatus container) {
        return pod.getSpec().getInitContainers().stream()
                .anyMatch(one ->
                        one.getName().equals(container.getName())
                                && "Always".equals(one.getRestartPolicy()));
    }
}
