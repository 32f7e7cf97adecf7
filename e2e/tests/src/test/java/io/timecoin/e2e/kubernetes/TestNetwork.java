package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.ConnectionCounts;
import io.timecoin.crds.v1alpha1.status.MasternodeCounts;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Reportable;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.platform.kubernetes.SecretEntries;
import io.timecoin.timenet.Timenet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A network of four masternodes in a namespace that enforces the restricted Pod Security Standard. */
final class TestNetwork implements Reportable {
    static final List<String> MASTERNODES = List.of("gold-0", "silver-0", "bronze-0", "free-0");

    private static final int RPC_PORT = 24101;

    private final TestCluster cluster;
    private final String namespace;
    private final String name;

    /** Uses a new namespace. */
    TestNetwork(TestCluster cluster) {
        this(cluster, "test-" + UUID.randomUUID(), "testnet");
    }

    private TestNetwork(TestCluster cluster, String namespace, String name) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.name = name;
        new TestNamespace(cluster, namespace).create();
    }

    /** Another network in the same namespace. */
    TestNetwork neighbour(String other) {
        return new TestNetwork(cluster, namespace, other);
    }

    String namespace() {
        return namespace;
    }

    /** The arguments of {@code timenet}, with the options that select this cluster and namespace. */
    String[] withOptions(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--on", cluster.option(), "--namespace", namespace))
                .toArray(String[]::new);
    }

    /** Runs kubectl in the namespace. */
    String kubectl(String... arguments) {
        return cluster.kubectl(Stream.concat(Stream.of("-n", namespace), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Shell commands after which kubectl works in the namespace. */
    String shellSetUp() {
        return "%s\nkubectl() { command kubectl -n %s \"$@\"; }\n".formatted(cluster.kubectlHint(), namespace);
    }

    void createClaim(String claim) {
        cluster.client()
                .resource(
                        new PersistentVolumeClaimBuilder()
                                .withNewMetadata()
                                .withName(claim)
                                .withNamespace(namespace)
                                .endMetadata()
                                .withNewSpec()
                                .withAccessModes("ReadWriteOnce")
                                .withNewResources()
                                .addToRequests("storage", new Quantity("1Gi"))
                                .endResources()
                                .endSpec()
                                .build())
                .create();
    }

    /** Applies the network and waits until it runs. */
    TimeNetworkStatus bringUp() {
        return bringUp("Delete");
    }

    /** Applies the network with this volume reclaim policy, and waits until it runs. */
    TimeNetworkStatus bringUp(String reclaim) {
        apply(yaml(reclaim));
        return awaitComplete();
    }

    /**
     * Uses short gates, and a wave deadline that is long enough for a busy machine. Slots are twice as long as in the
     * examples, so that a missed slot indicates missing votes and not CPU starvation.
     */
    String yaml(String reclaim) {
        // The CPU request is small, so that the Pods of all concurrent tests fit on two cores.
        String pool =
                "storage: {size: 1Gi, reclaim: %s}, resources: {requests: {cpu: 50m}, limits: {memory: 384Mi}}"
                        .formatted(reclaim);
        return """
        apiVersion: time-coin.io/v1alpha1
        kind: TimeNetwork
        metadata: {name: %s, namespace: %s}
        spec:
          image: time-node:1.8.0
          chain: {network: Testnet, blockInterval: 4s, admission: Free}
          masternodes:
          - {name: gold, tier: Gold, replicas: 1, %3$s}
          - {name: silver, tier: Silver, replicas: 1, %3$s}
          - {name: bronze, tier: Bronze, replicas: 1, %3$s}
          - {name: free, tier: Free, replicas: 1, %3$s}
          rollout:
            gates: {handshakes: {stableFor: 4s}}
        """
                .formatted(name, namespace, pool);
    }

    /** The same network with the default block interval and gates. */
    String yamlWithDefaults() {
        String yaml = yaml("Delete").replace("blockInterval: 4s, ", "");
        return yaml.substring(0, yaml.indexOf("  rollout:"));
    }

    void apply(String yaml) {
        cluster.client()
                .resource(TimeNetworkCodec.parse(yaml))
                .fieldManager("people")
                .forceConflicts()
                .serverSideApply();
    }

    /** Changes the spec as {@code kubectl patch --type merge} does. */
    void patch(String json) {
        kubectl("patch", "tnet", name, "--type=merge", "-p", json);
    }

    void upgradeTo(String image) {
        patch("{\"spec\":{\"image\":\"" + image + "\"}}");
    }

    /** Retries while the PodDisruptionBudget refuses, as a drain does. */
    void evict(String masternode) {
        Eventually.await(
                "the eviction of " + masternode,
                () -> cluster.client().pods().inNamespace(namespace).withName(pod(masternode)).evict());
    }

    String secret(String secret, String entry) {
        Secret found = cluster.client().secrets().inNamespace(namespace).withName(secret).require();
        return SecretEntries.find(found, entry).orElseThrow();
    }

    Optional<TimeNetwork> find() {
        return Optional.ofNullable(
                cluster.client().resources(TimeNetwork.class).inNamespace(namespace).withName(name).get());
    }

    TimeNetworkStatus status() {
        return find().map(TimeNetwork::getStatus).orElseGet(() -> TimeNetworkStatus.builder().build());
    }

    TimeNetworkStatus await(String what, Predicate<TimeNetworkStatus> condition) {
        Eventually.await(
                "network " + name + " in namespace " + namespace + " to be " + what, () -> condition.test(status()));
        return status();
    }

    /** Waits until the status reflects the current spec and its rollout is complete. */
    TimeNetworkStatus awaitComplete() {
        return await(
                "complete",
                status ->
                        status.rollout() != null
                                && status.rollout().completedAt() != null
                                && isTrue(status, "RolloutComplete")
                                && isTrue(status, "HandshakesHealthy")
                                && isTrue(status, "Ready")
                                && isAboutSpec(status));
    }

    boolean isAboutSpec(TimeNetworkStatus status) {
        return find().map(network -> network.getMetadata().getGeneration())
                .equals(Optional.ofNullable(status.observedGeneration()));
    }

    static boolean isTrue(TimeNetworkStatus status, String condition) {
        return status.conditions().stream()
                .anyMatch(found -> condition.equals(found.getType()) && "True".equals(found.getStatus()));
    }

    static int connections(TimeNetworkStatus status) {
        return Optional.ofNullable(status.connections()).map(ConnectionCounts::established).orElse(0);
    }

    static int ready(TimeNetworkStatus status) {
        return Optional.ofNullable(status.masternodes()).map(MasternodeCounts::ready).orElse(0);
    }

    /** The most recently finished rollout. */
    static RolloutRecord lastRollout(TimeNetworkStatus status) {
        return status.history().getFirst();
    }

    List<Pod> pods() {
        return selectedPods().list().getItems();
    }

    private FilterWatchListDeletable<Pod, PodList, PodResource> selectedPods() {
        return cluster.client().pods().inNamespace(namespace).withLabel(Labels.NETWORK, name);
    }

    /** Starts recording the network's Pods. */
    PodHistory watchPods() {
        return new PodHistory(selectedPods());
    }

    /** Pod UIDs by Pod name. */
    SortedMap<String, String> uids() {
        SortedMap<String, String> uids = new TreeMap<>();
        pods().forEach(pod -> uids.put(pod.getMetadata().getName(), pod.getMetadata().getUid()));
        return uids;
    }

    String pod(String masternode) {
        return new Names(name).pod(masternode);
    }

    /**
     * The node's status, or empty if it does not respond. Unlike the API server's proxy, a port forward passes the
     * NetworkPolicy.
     */
    Optional<NodeStatus> node(String masternode) {
        try (LocalPortForward forward = forward(masternode);
                RpcClient node = new RpcClient(accessBy(forward))) {
            return Optional.of(node.status());
        } catch (KubernetesClientException | RpcException notNow) {
            return Optional.empty();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("cannot ask %s for its status".formatted(masternode), e);
        }
    }

    private static NodeAccess accessBy(LocalPortForward forward) {
        return new NodeAccess(URI.create("http://127.0.0.1:" + forward.getLocalPort()), Optional.empty());
    }

    /** Forwards a loopback port to the masternode's RPC port. */
    LocalPortForward forward(String masternode) {
        return cluster.client()
                .pods()
                .inNamespace(namespace)
                .withName(pod(masternode))
                .portForward(RPC_PORT, InetAddress.getLoopbackAddress(), 0);
    }

    long height(String masternode) {
        return node(masternode).map(node -> node.chain().height()).orElse(-1L);
    }

    /** The greatest height of any masternode. */
    long height() {
        return MASTERNODES.stream().mapToLong(this::height).max().orElseThrow();
    }

    /** Waits until every masternode has reached this height. */
    void awaitHeight(long wanted) {
        Eventually.await(
                "every masternode of %s at height %d".formatted(name, wanted),
                () -> MASTERNODES.stream().allMatch(node -> height(node) >= wanted));
    }

    /** Asserts that all masternodes have the same block at their highest common height. */
    void assertOneHash() {
        Eventually.await(
                "one hash at one height",
                () -> {
                    long common = MASTERNODES.stream().mapToLong(this::height).min().orElse(0);
                    List<String> hashes = MASTERNODES.stream().flatMap(node -> hash(node, common).stream()).toList();
                    assertThat(hashes.stream().distinct().count())
                            .as("hashes at height %d: %s", common, hashes)
                            .isLessThanOrEqualTo(1);
                    return common > 0 && hashes.size() == MASTERNODES.size();
                });
    }

    /** Asserts that every masternode has an encrypted connection to every other. */
    void assertEncrypted() {
        assertThat(MASTERNODES)
                .allSatisfy(name ->
                        assertThat(node(name).orElseThrow().peers())
                                .as("peers of %s", name)
                                .hasSize(MASTERNODES.size() - 1)
                                .allMatch(NodeStatus.Peer::encrypted));
    }

    private Optional<String> hash(String masternode, long height) {
        return node(masternode).stream()
                .flatMap(node -> node.chain().recent().stream())
                .filter(block -> block.height() == height)
                .map(NodeStatus.RecentBlock::hash)
                .findFirst();
    }

    @Override
    public void report(Path directory) {
        for (TimeNetwork network :
                cluster.client().resources(TimeNetwork.class).inNamespace(namespace).list().getItems()) {
            String found = network.getMetadata().getName();
            Timenet.run(
                    cluster.context(),
                    withOptions("report", directory.resolve(found + ".zip").toString(), "-n", found));
        }
    }

    /** Deletes the namespace with everything in it, and creates an empty one of the same name. */
    void destroyNamespace() {
        TestNamespace own = new TestNamespace(cluster, namespace);
        own.destroy();
        own.create();
    }

    /** See {@link TestNamespace#remove}. */
    void remove() {
        new TestNamespace(cluster, namespace).remove();
    }
}
