package io.timecoin.e2e.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.MachineLock;
import io.timecoin.e2e.SharedImages;
import io.timecoin.e2e.Zip;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.timenet.kubernetes.ExternalProgram;
import io.timecoin.wallet.OwnedKey;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A network spread over workers in several zones. It starts after the tour and the console's tests: a starting kind
 * cluster takes most of the CPU, and Chromium cancels its requests when Docker adds a network interface.
 */
@OnCluster(ClusterLayout.THREE_ZONES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(6)
class WorkersIT {
    private static final int ZONES = 3;
    private static final ExternalProgram DOCKER = ExternalProgram.of("docker", "install docker and put it in PATH");

    /** Healthy until the test kills its processes. */
    private static final String CRASHING_NODE = "time-node:1.8.3";

    private static final String RPC_POOL_AND_HOLD =
            """
              - {name: rpc, tier: None, replicas: 2, storage: {size: 1Gi}, resources: {requests: {cpu: 50m}, limits: {memory: 384Mi}}}
              networkPolicy: {enabled: false}
              rollout:
                canary: 1
                promotion: Manual
            """;

    private final TestCluster cluster;
    private final TestNetwork network;

    WorkersIT(TestCluster cluster) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
    }

    @BeforeAll
    void bringUp() {
        network.bringUp();
    }

    @AfterAll
    void remove() {
        network.remove();
    }

    @Test
    @Order(1)
    void noZoneHasSoManyMasternodesThatItsLossTakesTheQuorumMoreThanItMust() {
        Map<String, Long> byZone =
                network.pods().stream().collect(Collectors.groupingBy(this::zone, Collectors.counting()));

        assertThat(byZone).hasSize(ZONES);
        assertThat(byZone.values()).allMatch(masternodes -> masternodes <= 2);
    }

    @Test
    @Order(1)
    void aFailedTestWouldGetItsReport(@TempDir Path directory) {
        network.report(directory);

        assertThat(Zip.read(directory.resolve("testnet.zip"))).containsKey("summary.txt");
    }

    private String zone(Pod pod) {
        Node worker = cluster.client().nodes().withName(pod.getSpec().getNodeName()).get();
        return worker.getMetadata().getLabels().getOrDefault("topology.kubernetes.io/zone", "none");
    }

    @Test
    @Order(2)
    void blocksGoOnWhileAWorkerIsLostAndItsMasternodeComesBackWithIt() {
        String worker = workerOfOne();

        DOCKER.run("kill", worker);
        try {
            network.await("one masternode short", status -> TestNetwork.ready(status) == 3);
            long before = network.height();
            Eventually.await("blocks go on", () -> network.height() > before + 3);
            assertThat(TestNetwork.isTrue(network.status(), "Ready")).isTrue();
        } finally {
            DOCKER.run("start", worker);
        }

        long then = network.height();
        network.awaitHeight(then + 3);
        network.await("connected again", status -> TestNetwork.connections(status) == 6);
        network.assertOneHash();
    }

    /** A worker that runs only one masternode, so that the quorum survives its loss. */
    private String workerOfOne() {
        Map<String, Long> byWorker =
                network.pods().stream()
                        .map(pod -> pod.getSpec().getNodeName())
                        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        return byWorker.entrySet().stream()
                .filter(worker -> worker.getValue() == 1)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Order(3)
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // includes the wait for the other classes
    void aCanaryIsHeldAndPromotedInWavesAndNoCallToTheRpcNodesFails(MachineLock.Share machine) throws Exception {
        addRpcNodes();
        // Short of CPU, a block is late, and the nodes rightly answer BUSY.
        machine.awaitExclusive();

        try (PayingClient client = clientOfRpcNodes()) {
            client.start();
            RolloutStatus held = holdAtCanary(Images.NEXT_NODE);
            client.awaitMorePayments(10);
            assertThat(network.status().rollout()).extracting(RolloutStatus::wave).isEqualTo(1);

            network.kubectl("annotate", "tnet", "testnet", "time-coin.io/promote=" + held.revision());
            TimeNetworkStatus after = network.awaitComplete();
            client.awaitMorePayments(10);

            assertThat(client.failures()).isEmpty();
            client.settle();
            assertThat(after.version()).isEqualTo("1.8.1");
            assertThat(TestNetwork.lastRollout(after).waves()).isGreaterThan(1);
        }
        network.assertOneHash();
    }

    @Test
    @Order(4)
    void aHeldCanaryThatStartsToCrashIsRolledBackAndClientsAreStillServed() throws Exception {
        cluster.load(List.of(SharedImages.archive(CRASHING_NODE, Map.of())));
        TimeNetworkStatus before = addRpcNodes();
        String stableImage = requireNonNull(before.stable()).image();
        try (PayingClient client = clientOfRpcNodes()) {
            client.start();
            holdAtCanary(CRASHING_NODE);
            network.patch("{\"spec\": {\"rollout\": {\"progressDeadline\": \"30s\"}}}");
            network.await("aware of its deadline", network::isAboutSpec);

            killCanaries();
            client.awaitMorePayments(10);
            network.await(
                    "past its hold",
                    status -> {
                        killCanaries();
                        return step(status) != RolloutStep.UPGRADING;
                    });
            assertThat(step(network.status())).isNotEqualTo(RolloutStep.PAUSED);
            network.patch("{\"spec\": {\"rollout\": {\"progressDeadline\": null}}}");
            TimeNetworkStatus after = network.await("rolled back", status -> step(status) == RolloutStep.ROLLED_BACK);
            client.awaitMorePayments(10);

            assertThat(after.version()).isEqualTo(before.version());
            assertThat(network.pods()).extracting(WorkersIT::image).containsOnly(stableImage);
        }
        network.assertOneHash();
    }

    /** Does nothing if an earlier test has added them. */
    private TimeNetworkStatus addRpcNodes() {
        if (network.pods().size() == TestNetwork.MASTERNODES.size()) {
            network.apply(network.yaml("Delete").replace("  rollout:\n", RPC_POOL_AND_HOLD));
        }
        network.await("with its RPC nodes", status -> TestNetwork.ready(status) == 6);
        return network.awaitComplete();
    }

    private RolloutStatus holdAtCanary(String image) {
        network.upgradeTo(image);
        TimeNetworkStatus held =
                network.await(
                        "held at its canary",
                        status ->
                                status.conditions().stream()
                                        .anyMatch(one -> one.getReason().equals("AwaitingPromotion")));
        assertThat(network.pods()).filteredOn(pod -> image(pod).equals(image)).as("a voter and an RPC node").hasSize(2);
        return requireNonNull(held.rollout());
    }

    /** Kills the process, not the Pod, so that the kubelet sees a crash. */
    private void killCanaries() {
        for (Pod pod : network.pods()) {
            for (ContainerStatus container : pod.getStatus().getContainerStatuses()) {
                if (image(pod).equals(CRASHING_NODE) && container.getState().getRunning() != null) {
                    String id = container.getContainerID().replace("containerd://", "");
                    // The kubelet's report may be outdated, and the process gone already.
                    DOCKER.run(
                            "exec",
                            pod.getSpec().getNodeName(),
                            "sh",
                            "-c",
                            "ctr -n k8s.io tasks kill -s KILL " + id + " || true");
                }
            }
        }
    }

    /** An external IP takes this machine's calls through kube-proxy, as the cluster IP does for a Pod. */
    private PayingClient clientOfRpcNodes() throws RpcException, InterruptedException {
        Names names = new Names("testnet");
        String ip = network.pods().getFirst().getStatus().getHostIP();
        network.kubectl(
                "patch",
                "service",
                names.rpcOnlyService(),
                "-p",
                "{\"spec\": {\"externalIPs\": [\"%s\"]}}".formatted(ip));
        URI uri = URI.create("http://" + ip + ":24101");
        NodeAccess access = new NodeAccess(uri, Optional.of(network.secret(names.rpcClientSecret(), "token")));
        Eventually.await("an answer from " + uri, () -> answers(access));
        MasternodeKey key = MasternodeKey.parse(network.secret(names.fundingSecret(), Names.KEY_ENTRY));
        return new PayingClient(access, OwnedKey.of(key.seed()));
    }

    private static boolean answers(NodeAccess access) {
        try (RpcClient client = new RpcClient(access)) {
            return client.call(Calls.blockCount()) > 0;
        } catch (RpcException notRoutedYet) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static RolloutStep step(TimeNetworkStatus status) {
        return requireNonNull(status.rollout()).step();
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getImage();
    }
}
