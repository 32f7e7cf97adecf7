package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Objects that an administrator or a controller of a real cluster would write. */
final class TestObjects {
    private TestObjects() {}

    /** A namespace that enforces the restricted Pod Security Standard. */
    static Namespace restrictedNamespace(String name) {
        return new NamespaceBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                .endMetadata()
                .build();
    }

    static ServiceAccount serviceAccount(String namespace, String name) {
        return new ServiceAccountBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .endMetadata()
                .build();
    }

    /** A quota named "limited". It states its usage, because no quota controller runs here. */
    static ResourceQuota quota(String namespace, String resource, String most) {
        return new ResourceQuotaBuilder()
                .withNewMetadata()
                .withName("limited")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .addToHard(resource, new Quantity(most))
                .endSpec()
                .withNewStatus()
                .addToHard(resource, new Quantity(most))
                .addToUsed(resource, new Quantity("0"))
                .endStatus()
                .build();
    }

    /** A claim for 1 GiB. */
    static PersistentVolumeClaim claim(String namespace, String name) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity("1Gi"))
                .endResources()
                .endSpec()
                .build();
    }

    /** The Job with the status that the Job controller sets on success. */
    static Job succeeded(Job job) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        return new JobBuilder(job)
                .withNewStatus()
                .withStartTime(now)
                .withCompletionTime(now)
                .withSucceeded(1)
                .addNewCondition()
                .withType("SuccessCriteriaMet")
                .withStatus("True")
                .endCondition()
                .addNewCondition()
                .withType("Complete")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
    }
}
