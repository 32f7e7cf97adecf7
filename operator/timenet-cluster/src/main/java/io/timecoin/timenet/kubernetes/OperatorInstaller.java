package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.VersionInfo;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Installs the operator, like {@code kubectl apply -k manifests/operator}, and waits for it to start. */
record OperatorInstaller(CliContext context, Cluster cluster, KubernetesClient client) {
    static final String NAMESPACE = "time-system";
    static final String NAME = "time-operator";
    private static final String CRD_NAME = "timenetworks.time-coin.io";

    /** An operator starts within seconds; its image may have to be pulled. */
    private static final Duration START_LIMIT = Duration.ofMinutes(5);

    /**
     * The oldest supported Kubernetes 1.x: older API servers overestimate the cost of the CRD's rules, and refuse it.
     */
    private static final int MIN_MINOR_VERSION = 30;

    private static final String SHARED =
            "CustomResourceDefinition "
                    + CRD_NAME
                    + ", Namespace "
                    + NAMESPACE
                    + ", ClusterRole and ClusterRoleBinding "
                    + NAME;

    /** Whether the TimeNetwork CRD is installed. Any authenticated user may check this. */
    static boolean isCrdInstalled(KubernetesClient client) {
        return client.supports(TimeNetwork.class);
    }

    /**
     * Ensures that the operator runs, installing this checkout's if allowed.
     *
     * @throws CommandException if it is missing and may not be installed, or does not start
     */
    void ensure() {
        if (cluster.mayInstall()) {
            requireVersion(client);
            OperatorSource source = OperatorSource.of(cluster, client, deployment());
            context.terminal()
                    .printErr(
                            "installing the operator on %s: %s, Deployment %s/%s"
                                    .formatted(cluster.description(), SHARED, NAMESPACE, NAME));
            apply(source);
        } else if (isCrdInstalled(client) && !canReadDeployment()) {
            return;
        } else if (deployment().isEmpty() || !isCrdInstalled(client)) {
            throw CommandException.badInput(
                    "%s has no TimeNetwork operator; --install installs it and creates these cluster-wide objects: %s"
                            .formatted(cluster.description(), SHARED));
        }
        awaitStart();
    }

    /**
     * Whether an operator of any version is installed, in any namespace. On a shared cluster, only the CRD may be
     * readable.
     */
    boolean isAnyInstalled() {
        return isCrdInstalled(client)
                && (!cluster.mayInstall()
                        || !client.apps()
                                .deployments()
                                .inAnyNamespace()
                                .withLabel(Labels.APPLICATION, NAME)
                                .list()
                                .getItems()
                                .isEmpty());
    }

    private void apply(OperatorSource source) {
        try {
            Path folder = Files.createTempDirectory(NAME);
            try {
                source.writeKustomization(folder, manifests());
                cluster.kubectl("apply", "--server-side", "--force-conflicts", "-k", folder.toString());
            } finally {
                StateFiles.deleteTree(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Checks the version before anything is created, because an older cluster rejects the CRD's rules.
     *
     * @throws CommandException if the cluster is too old
     */
    static void requireVersion(KubernetesClient client) {
        VersionInfo version = client.getKubernetesVersion();
        int major = number(version.getMajor());
        int minor = number(version.getMinor());
        if (major < 1 || (major == 1 && minor < MIN_MINOR_VERSION)) {
            throw CommandException.badInput(
                    "the cluster runs Kubernetes %s, and the operator needs 1.%d or newer: upgrade the cluster first"
                            .formatted(version.getGitVersion(), MIN_MINOR_VERSION));
        }
    }

    /** Some providers report versions such as {@code 30+}. */
    private static int number(String text) {
        return Integer.parseInt(text.replaceAll("[^0-9].*", ""));
    }

    /** A user confined to one namespace cannot read the operator's Deployment; an administrator manages it. */
    private boolean canReadDeployment() {
        try {
            deployment();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return false;
        }
    }

    private Path manifests() {
        return context.checkout()
                .map(root -> root.resolve("manifests/operator"))
                .orElseThrow(() ->
                        CommandException.failed(
                                "the operator is installed from a checkout of the project; run its" + " ./timenet"));
    }

    private Optional<Deployment> deployment() {
        return Optional.ofNullable(client.apps().deployments().inNamespace(NAMESPACE).withName(NAME).get());
    }

    private void awaitStart() {
        boolean decided = Poller.until(START_LIMIT, () -> isStarted() || missingImage().isPresent());
        missingImage()
                .filter(_ -> !isStarted())
                .ifPresent(reason -> {
                    throw CommandException.failed(
                            "the operator does not start: "
                                    + reason
                                    + "; make its image available to the cluster, then run this again");
                });
        if (!decided) {
            throw CommandException.failed(
                    "the operator did not start within %d s; kubectl -n %s describe pods, kubectl -n %s logs deployment/%s show why"
                            .formatted(START_LIMIT.toSeconds(), NAMESPACE, NAMESPACE, NAME));
        }
    }

    private boolean isStarted() {
        return deployment().filter(OperatorInstaller::isStarted).isPresent();
    }

    /** Whether a replica is ready and none is old: the count of ready replicas includes those of earlier templates. */
    static boolean isStarted(Deployment deployment) {
        DeploymentStatus status = deployment.getStatus();
        return status != null
                && Objects.equals(status.getObservedGeneration(), deployment.getMetadata().getGeneration())
                && Objects.equals(status.getUpdatedReplicas(), status.getReplicas())
                && Objects.requireNonNullElse(status.getReadyReplicas(), 0) > 0;
    }

    private Optional<String> missingImage() {
        List<Pod> pods = client.pods().inNamespace(NAMESPACE).withLabel(Labels.APPLICATION, NAME).list().getItems();
        return pods.stream()
                .flatMap(OperatorInstaller::waiting)
                .filter(waiting ->
                        List.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull").contains(waiting.getReason()))
                .map(ContainerStateWaiting::getMessage)
                .findFirst();
    }

    private static Stream<ContainerStateWaiting> waiting(Pod pod) {
        return pod.getStatus().getContainerStatuses().stream()
                .flatMap(status -> Stream.ofNullable(status.getState()))
                .flatMap(state -> Stream.ofNullable(state.getWaiting()));
    }
}
