package io.timecoin.operator.controller.apply;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.timecoin.operator.controller.resources.Reloader;
import io.timecoin.operator.platform.kubernetes.Inheritance;
import java.util.Objects;
import java.util.Optional;

/**
 * Adds {@code spec.inheritedMetadata} to desired objects and to their templates, but never to selectors. Jobs get none
 * of Reloader's annotations.
 */
record InheritingObjects(Inheritance inheritance) {
    private static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();

    /** Returns a copy of the object as it is to be written, given its live counterpart, if it has one. */
    <T extends HasMetadata> T of(T desired, Optional<? extends HasMetadata> live) {
        InheritingObjects applicable =
                desired instanceof Job || desired instanceof CronJob
                        ? new InheritingObjects(inheritance.withoutAnnotations(Reloader::isAnnotation))
                        : this;
        return applicable.copyOf(desired, live);
    }

    private <T extends HasMetadata> T copyOf(T desired, Optional<? extends HasMetadata> live) {
        T copy = KUBERNETES.clone(desired);
        copy.setMetadata(inheritance.addTo(copy.getMetadata()));
        switch (copy) {
            case StatefulSet set -> {
                addTo(set.getSpec().getTemplate());
                addToClaim(set, live.map(StatefulSet.class::cast));
            }
            case Deployment deployment -> addTo(deployment.getSpec().getTemplate());
            case Job job -> addTo(job.getSpec().getTemplate());
            case CronJob cronJob -> addTo(cronJob.getSpec().getJobTemplate());
            default -> {}
        }
        return copy;
    }

    private void addTo(JobTemplateSpec job) {
        job.setMetadata(inheritance.addTo(Objects.requireNonNullElseGet(job.getMetadata(), ObjectMeta::new)));
        addTo(job.getSpec().getTemplate());
    }

    private void addTo(PodTemplateSpec pod) {
        pod.setMetadata(inheritance.addTo(pod.getMetadata()));
    }

    /** A claim template is immutable, so it keeps what it was created with, also what a webhook added then. */
    private void addToClaim(StatefulSet desired, Optional<StatefulSet> live) {
        PersistentVolumeClaim claim = claimOf(desired);
        if (live.isPresent()) {
            ObjectMeta fixed = claimOf(live.get()).getMetadata();
            claim.getMetadata().setLabels(fixed.getLabels());
            claim.getMetadata().setAnnotations(fixed.getAnnotations());
        } else {
            claim.setMetadata(inheritance.addTo(claim.getMetadata()));
        }
    }

    private static PersistentVolumeClaim claimOf(StatefulSet set) {
        return set.getSpec().getVolumeClaimTemplates().getFirst();
    }
}
