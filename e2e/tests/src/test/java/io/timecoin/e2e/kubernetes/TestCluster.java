package io.timecoin.e2e.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.e2e.SharedImages;
import io.timecoin.timenet.kubernetes.Cluster;
import io.timecoin.timenet.kubernetes.ExternalProgram;
import io.timecoin.timenet.kubernetes.KindCluster;
import io.timecoin.timenet.kubernetes.SourceCluster;
import java.nio.file.Path;
import java.util.List;

/** A real cluster with the operator installed the way users install it. */
final class TestCluster implements AutoCloseable {
    private static final String ZONES_NAME = "time-e2e";
    static final String OPERATOR_NAMESPACE = "time-system";

    private final Cluster cluster;
    private final Runnable removal;
    private final KubernetesClient client;

    private TestCluster(Cluster cluster, Runnable removal) {
        this.cluster = cluster;
        this.removal = removal;
        Config config = cluster.kubeconfig().config();
        // Over HTTP/2 all tests share one connection, and fail together if it has no stream left.
        config.setHttp2Disable(true);
        this.client = new KubernetesClientBuilder().withConfig(config).build();
    }

    /** Creates a cluster, or reuses the one that runs, and installs the operator. */
    static TestCluster start(ClusterLayout layout) {
        TestCluster started = create(layout);
        started.load(Images.FOR_UPGRADES);
        if (layout == ClusterLayout.ONE_NODE) {
            started.load(Images.FOR_FAULTS);
        }
        // A reused cluster may run another build of the operator under the same tag.
        started.kubectl("-n", OPERATOR_NAMESPACE, "delete", "deployment/time-operator", "--ignore-not-found");
        started.installOperator(started.manifests());
        return started;
    }

    private static TestCluster create(ClusterLayout layout) {
        CliContext context = SharedImages.machine();
        if (layout.provider().orElseThrow().equals("source")) {
            SourceCluster source = new SourceCluster(context);
            return start(source, source.isRunning() ? () -> {} : source::delete);
        }
        // timenet --on kind supports only the default cluster name.
        KindCluster kind =
                switch (layout) {
                    case ONE_NODE -> new KindCluster(context, KindCluster.DEFAULT_NAME, false);
                    case THREE_ZONES -> new KindCluster(context, ZONES_NAME, true);
                };
        return start(kind, kind.isRunning() ? () -> {} : kind::delete);
    }

    private static TestCluster start(Cluster cluster, Runnable removal) {
        cluster.start();
        return new TestCluster(cluster, removal);
    }

    /** The value of {@code timenet --on}. */
    String option() {
        return cluster.option();
    }

    /** Returns a context in which {@code timenet --on} with {@link #option} reaches this cluster. */
    CliContext context() {
        CliContext shared = SharedImages.machine();
        if (!(cluster instanceof KindCluster kind && kind.zones())) {
            return shared;
        }
        CliContext own = shared.in(Path.of("target", ZONES_NAME).toAbsolutePath());
        StateFiles.writeText(
                own.directories().clusters().resolve(KindCluster.DEFAULT_NAME + ".kubeconfig"),
                kubectl("config", "view", "--raw"));
        return own;
    }

    void load(List<Path> archives) {
        archives.forEach(cluster::load);
    }

    /** Installs the operator from the {@code manifests} folder of a checkout. */
    void installOperator(Path manifests) {
        kubectl("apply", "-k", manifests.resolve("operator").toString());
        awaitOperator();
    }

    List<Pod> operatorPods() {
        return client.pods().inNamespace(OPERATOR_NAMESPACE).list().getItems();
    }

    /** Waits for the rollout of the operator's Deployment. */
    void awaitOperator() {
        kubectl("-n", OPERATOR_NAMESPACE, "rollout", "status", "deployment/time-operator", "--timeout=5m");
    }

    /** The directory with the contents of each PersistentVolume; only the cluster from source has one. */
    Path volumes() {
        Path script = manifests().resolveSibling("e2e/cluster/volumes");
        return Path.of(ExternalProgram.of(script.toString(), "it is part of the checkout").run().strip());
    }

    Path manifests() {
        return Path.of(System.getProperty("timenet.home", "../.."), "manifests").toAbsolutePath();
    }

    KubernetesClient client() {
        return client;
    }

    /** Runs kubectl. A failure fails the test with its output. */
    String kubectl(String... arguments) {
        return cluster.kubectl(arguments);
    }

    /** Runs kubectl, expects it to fail, and returns the error message. */
    String refused(String... arguments) {
        try {
            throw new AssertionError("not refused: " + cluster.kubectl(arguments));
        } catch (CommandException expected) {
            return String.valueOf(expected.getMessage());
        }
    }

    /** The shell command that points kubectl at this cluster. */
    String kubectlHint() {
        return cluster.kubectlHint();
    }

    @Override
    public void close() {
        client.close();
        removal.run();
    }
}
