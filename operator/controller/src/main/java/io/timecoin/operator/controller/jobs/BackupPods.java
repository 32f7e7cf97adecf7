package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.timecoin.crds.v1alpha1.spec.ObjectStoreSpec;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The Pods of a network's backup Jobs, scheduled or manual, oldest first. They say what the CronJob's status omits. */
record BackupPods(List<Pod> pods) {
    BackupPods {
        pods = pods.stream().sorted(Comparator.comparing(BackupPods::created)).toList();
    }

    /** Selects the Pods by their archive: they lack the network's label, so that no Service selects them. */
    static BackupPods read(Applier applier, BackupJobs jobs) {
        return new BackupPods(
                applier.podsWithLabel(Labels.MASTERNODE, BackupJobs.NO_MASTERNODE).stream()
                        .filter(pod ->
                                !pod.isMarkedForDeletion() && hasArgument(pod, jobs.archive()))
                        .toList());
    }

    /** Returns why a Pod cannot start, or why the newest one that ended has failed, unless a backup succeeded since. */
    Optional<String> failure(Optional<Instant> lastSuccess) {
        return JobOutcome.startFailure(pods)
                .or(() ->
                        newest("Failed")
                                .filter(pod ->
                                        created(pod).isAfter(lastSuccess.orElse(Instant.MIN)))
                                .flatMap(pod -> JobOutcome.failure(List.of(pod))));
    }

    /** Whether the last backup is known to be in this store. */
    boolean hasUploadedTo(ObjectStoreSpec store) {
        return newest("Succeeded").filter(pod -> hasArgument(pod, store.url())).isPresent();
    }

    /** Whether the last backup is known not to be in this store, because the spec has changed since. */
    boolean hasBackedUpElsewhere(ObjectStoreSpec store) {
        return newest("Succeeded").isPresent() && !hasUploadedTo(store);
    }

    /** Returns the names of the Jobs that wait with another template than the CronJob's. */
    List<String> outdatedWaitingJobs(CronJob wanted) {
        PodTemplateSpec template = wanted.getSpec().getJobTemplate().getSpec().getTemplate();
        return pods.stream()
                .filter(JobOutcome::isWaiting)
                .filter(pod -> !NodeJobs.hasSameHash(pod.getMetadata(), template.getMetadata()))
                .flatMap(pod -> Labels.find(pod, "batch.kubernetes.io/job-name").stream())
                .toList();
    }

    private Optional<Pod> newest(String phase) {
        return pods.reversed().stream().filter(pod -> JobOutcome.isInPhase(pod, phase)).findFirst();
    }

    private static boolean hasArgument(Pod pod, String argument) {
        return pod.getSpec().getContainers().stream()
                .anyMatch(container -> container.getArgs().contains(argument));
    }

    private static Instant created(Pod pod) {
        return Instant.parse(pod.getMetadata().getCreationTimestamp());
    }
}
