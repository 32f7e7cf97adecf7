package io.timecoin.operator.controller.jobs;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.timecoin.crds.v1alpha1.spec.ObjectStoreSpec;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.StoreOptions;
import io.timecoin.operator.platform.kubernetes.Timestamps;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A backup that succeeded. Kubernetes does not count one whose Pod has an injected container, so the operator records
 * it in an annotation of the CronJob.
 *
 * @param store the URL of the object store that it was uploaded to
 */
record CompletedBackup(Instant time, Optional<String> store) {
    /** Annotation of the CronJob: the time, and after a space the store. */
    static final String ANNOTATION = "time-coin.io/last-backup";

    /** Reads a Pod that has succeeded. */
    static CompletedBackup of(Pod pod) {
        String time =
                JobOutcome.end(pod)
                        .map(ContainerStateTerminated::getFinishedAt)
                        .orElse(pod.getMetadata().getCreationTimestamp());
        Optional<String> store =
                pod.getSpec().getContainers().stream()
                        .filter(container -> container.getName().equals(NodeJobs.TRANSFER))
                        .flatMap(container -> container.getArgs().stream())
                        .dropWhile(argument -> !argument.equals(StoreOptions.URL))
                        .skip(1)
                        .findFirst();
        return new CompletedBackup(Instant.parse(time), store);
    }

    /** Returns the recorded backup; empty if there is none, or the annotation was damaged. */
    static Optional<CompletedBackup> recordedIn(CronJob backups) {
        return Labels.findAnnotation(backups, ANNOTATION)
                .map(text -> List.of(text.split(" ", 2)))
                .flatMap(words ->
                        Timestamps.parse(words.getFirst())
                                .map(time -> new CompletedBackup(time, words.stream().skip(1).findFirst())));
    }

    /** Returns the value of the annotation. */
    String text() {
        return time + store.map(url -> " " + url).orElse("");
    }

    boolean isIn(ObjectStoreSpec other) {
        return store.equals(Optional.of(other.url()));
    }
}
