package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.timecoin.operator.controller.apply.PodDeletion;

/** The Pod of a Job, with a container that a webhook has injected and that never ends. */
record InjectedPod(TestCluster cluster, String name) {

    /**
     * Simulates the Job controller, the webhook and the kubelet: the Job's own container has ended, and the Pod runs
     * on.
     */
    static InjectedPod endedIn(TestCluster cluster, Job job, int exitCode, String log) {
        PodTemplateSpec template = job.getSpec().getTemplate();
        Container own = template.getSpec().getContainers().getFirst();
        Pod pod =
                new PodBuilder()
                        .withMetadata(template.getMetadata())
                        .editMetadata()
                        .withName(job.getMetadata().getName())
                        .withNamespace(cluster.namespace())
                        .endMetadata()
                        .withNewSpecLike(template.getSpec())
                        .addToContainers(0, own.edit().withName("proxy").build())
                        .endSpec()
                        .build();
        Pod ended =
                cluster.client
                        .resource(pod)
                        .create()
                        .edit()
                        .editStatus()
                        .withPhase("Running")
                        .addNewContainerStatus()
                        .withName(own.getName())
                        .withNewState()
                        .withNewTerminated()
                        .withExitCode(exitCode)
                        .withMessage(log)
                        .endTerminated()
                        .endState()
                        .endContainerStatus()
                        .endStatus()
                        .build();
        cluster.client.resource(ended).updateStatus();
        return new InjectedPod(cluster, job.getMetadata().getName());
    }

    /** Waits until the operator has set the Pod's deadline, and then ends it as the kubelet would. */
    void awaitStop() {
        cluster.awaitTrue(name + " stopped", () -> PodDeletion.isStopped(live()));
        cluster.client.resource(live().edit().editStatus().withPhase("Failed").endStatus().build()).updateStatus();
    }

    private Pod live() {
        return cluster.find(Pod.class, name).orElseThrow();
    }
}
