package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Timenet;
import io.timecoin.node.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * One network is restored from a backup, adopted after a deletion, run beside a second network, and finally deleted.
 */
@OnCluster(ClusterLayout.ONE_NODE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(7)
class LifecycleIT {
    private static final String KINDS =
            "tnet,statefulset,pod,service,configmap,secret,pvc,pdb,networkpolicy,controllerrevision";

    private final TestCluster cluster;
    private final TestNetwork network;
    private final Timenet timenet;

    LifecycleIT(TestCluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
        timenet = Timenet.forClusters(folder);
    }

    @BeforeAll
    void bringUp() {
        network.createClaim("backups");
        network.apply(network.yaml("Retain") + "  backup: {schedule: '* * * * *', claimName: backups}\n");
        network.awaitComplete();
    }

    @AfterAll
    void remove() {
        network.remove();
    }

    @Test
    @Order(1)
    void aNetworkMadeFromABackupMakesBlocksAndPays() {
        network.await("backed up", status -> TestNetwork.isTrue(status, "BackedUp"));
        long height = network.height();

        network.kubectl("delete", "tnet", "testnet");
        network.kubectl("delete", "pvc", "-l", "time-coin.io/network=testnet", "--timeout=8m");
        network.apply(network.yaml("Retain") + "  restore: {claimName: backups, rewind: true}\n");
        network.awaitComplete();

        assertThat(network.kubectl("get", "pvc", "-o", "jsonpath={..time-coin\\.io/restored}"))
                .isEqualToIgnoringWhitespace("true true true true");
        network.awaitHeight(height + 1);
        network.assertOneHash();
        timenet.run(network.withOptions("load", "--rate", "2", "--seconds", "2")).succeeded();
    }

    @Test
    @Order(2)
    void aRetainedNetworkGoesOnWithItsKeysAndItsChainWhenItIsMadeAgain() {
        Optional<String> identity = network.node("gold-0").map(NodeStatus::nodeId);
        Optional<String> genesis = genesis(network);
        long height = network.height();
        network.kubectl("delete", "tnet", "testnet");
        Eventually.await("no Pod left", () -> network.pods().isEmpty());
        assertThat(objects()).filteredOn(object -> object.startsWith("persistentvolumeclaim/")).hasSize(4);

        network.bringUp("Retain");

        assertThat(network.node("gold-0").map(NodeStatus::nodeId)).isPresent().isEqualTo(identity);
        assertThat(genesis(network)).isEqualTo(genesis);
        assertThat(network.height()).isGreaterThan(height);
        network.assertOneHash();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void twoNetworksInOneNamespaceKeepApartAndLeaveNothingBehind() {
        TestNetwork other = network.neighbour("mixed-tiers");
        network.kubectl("apply", "-f", cluster.manifests().resolve("networks/mixed-tiers.yaml").toString());
        TimeNetworkStatus status = other.awaitComplete();
        assertThat(TestNetwork.connections(status)).isEqualTo(15);
        assertThat(genesis(other)).isPresent().isNotEqualTo(genesis(network));
        SortedMap<String, String> before = other.uids();

        network.apply(network.yaml("Delete").replace(Images.NODE, Images.NEXT_NODE) + "    strategy: AllAtOnce\n");
        network.awaitComplete();

        assertThat(other.uids()).isEqualTo(before);
        assertThat(other.status().version()).isEqualTo("1.8.0");
        network.assertOneHash();
        other.assertOneHash();

        assertDeletionLeavesNothing();
    }

    private static Optional<String> genesis(TestNetwork network) {
        return network.node("gold-0").map(node -> node.chain().genesisHash());
    }

    private void assertDeletionLeavesNothing() {
        assertThat(objects()).isNotEmpty();

        network.kubectl("delete", "tnet", "testnet", "mixed-tiers");
        network.kubectl("delete", "pvc", "backups");

        Eventually.await("nothing left", () -> objects().isEmpty());
        Eventually.await(
                "no volume left",
                () ->
                        cluster.client().persistentVolumes().list().getItems().stream()
                                .noneMatch(volume ->
                                        network.namespace().equals(volume.getSpec().getClaimRef().getNamespace())));
    }

    /** The objects with the network's label, as {@code kind/name}. */
    private List<String> objects() {
        return network.kubectl("get", KINDS, "-l", "time-coin.io/network=testnet", "-o", "name").lines().toList();
    }

    @Test
    @Order(3)
    void everyExampleIsAccepted() throws IOException {
        TestNetwork empty = new TestNetwork(cluster);
        try (Stream<Path> files = Files.list(cluster.manifests().resolve("networks"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".yaml")))
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(empty.kubectl("apply", "--dry-run=server", "-f", file.toString()))
                                    .contains("created (server dry run)"));
        } finally {
            empty.remove();
        }
    }

    @Test
    void theResourceExplainsItself() {
        String explained = cluster.kubectl("explain", "timenetwork.spec.rollout");

        assertThat(explained).contains("maxUnavailable", "progressDeadline", "onFailure");
    }
}
