package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Simulates the Job controller and the kubelet for preflight Jobs. A check passes at once, unless a variable has the
 * value {@link #TYPO}, its pull secret is {@link #REVOKED}, or its image has "missing" in its name and may not be
 * pulled. No Job ever ends, as if a sidecar had been injected.
 */
final class PreflightController {
    /** A value that the node refuses for any setting. */
    static final String TYPO = "mistyped";

    /** The name of a pull secret that the registry refuses. */
    static final String REVOKED = "revoked";

    private final KubernetesClient client;
    private final Watches watches;
    private final String namespace;

    PreflightController(KubernetesClient client, Watches watches, String namespace) {
        this.client = client;
        this.watches = watches;
        this.namespace = namespace;
    }

    /** Each Pod has its Job's name. */
    void step() {
        List<Job> jobs =
                watches.all(Job.class, namespace).stream().filter(job -> isCheck(job.getMetadata().getName())).toList();
        Set<String> names = jobs.stream().map(job -> job.getMetadata().getName()).collect(Collectors.toSet());
        for (Job job : jobs) {
            if (watches.find(Pod.class, namespace, job.getMetadata().getName()).isEmpty()) {
                StatefulSetController.make(client, job, pod(job));
            }
        }
        for (Pod pod : watches.all(Pod.class, namespace)) {
            String name = pod.getMetadata().getName();
            if (isCheck(name) && !names.contains(name)) {
                client.resource(pod).withGracePeriod(0).delete();
            } else if (isCheck(name) && pod.getStatus().getContainerStatuses().isEmpty()) {
                client.resource(new PodBuilder(pod).withStatus(status(pod)).build()).updateStatus();
            }
        }
    }

    private static boolean isCheck(String name) {
        return name.startsWith("testnet-check-");
    }

    private Pod pod(Job job) {
        return new PodBuilder()
                .withMetadata(job.getSpec().getTemplate().getMetadata())
                .editMetadata()
                .withName(job.getMetadata().getName())
                .withNamespace(namespace)
                .endMetadata()
                .withSpec(job.getSpec().getTemplate().getSpec())
                .build();
    }

    private static PodStatus status(Pod pod) {
        ContainerState state = state(pod);
        return new PodStatusBuilder()
                .withPhase(state.getWaiting() == null ? "Running" : "Pending")
                .addNewContainerStatus()
                .withName(Names.CONTAINER)
                .withImage("image")
                .withImageID("id")
                .withReady(false)
                .withRestartCount(0)
                .withState(state)
                .endContainerStatus()
                .build();
    }

    private static ContainerState state(Pod pod) {
        Container check = pod.getSpec().getContainers().getFirst();
        if (check.getImage().contains("missing") && "Never".equals(check.getImagePullPolicy())) {
            return new ContainerStateBuilder().withNewWaiting("it is not present", "ErrImageNeverPull").build();
        }
        if (pod.getSpec().getImagePullSecrets().stream().anyMatch(secret -> REVOKED.equals(secret.getName()))) {
            return new ContainerStateBuilder().withNewWaiting("pull access denied", "ErrImagePull").build();
        }
        String place =
                check.getEnv().stream()
                        .filter(variable -> TYPO.equals(variable.getValue()))
                        .map(variable -> "environment variable " + variable.getName())
                        .findFirst()
                        .orElse(check.getArgs().getLast().replace("keyFile=", ""));
        return new ContainerStateBuilder()
                .withNewTerminated()
                .withExitCode(2)
                .withReason("Error")
                .withMessage("time-node: " + place + ": cannot be used\n")
                .endTerminated()
                .build();
    }
}
