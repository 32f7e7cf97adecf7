package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.CurrentRelease;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Load;
import io.timecoin.e2e.MachineLock;
import io.timecoin.e2e.Node;
import io.timecoin.e2e.PreviousRelease;
import io.timecoin.e2e.Timenet;
import io.timecoin.node.status.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The operator and a network of the previous release are upgraded as docs/install.md says, to the manifests and images
 * that {@code timenet release} ships. It runs last, because it does not put the shared operator back.
 */
@OnCluster(ClusterLayout.ONE_NODE)
@ResourceLock(OnCluster.NODES)
@Order(Integer.MAX_VALUE - 1)
class UpgradeIT {
    /**
     * Long enough for a block beside a starting Pod on a shared machine; short enough that a stalled chain misses a
     * slot.
     */
    private static final Duration BLOCK_INTERVAL = Duration.ofSeconds(5);

    private final TestCluster cluster;
    private final Path folder;
    private final TestNetwork network;
    private final Timenet timenet;

    UpgradeIT(TestCluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.folder = folder;
        network = new TestNetwork(cluster);
        timenet = Timenet.forClusters(folder);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // includes the wait for the other classes
    void theOperatorRestartsNoMasternodeAndItsRolloutMissesNoSlot(MachineLock.Share machine)
            throws InterruptedException {
        CurrentRelease release = CurrentRelease.get();
        cluster.load(List.of(release.archive("time-operator"), release.archive("time-node")));
        startThePreviousRelease();
        SortedMap<String, String> pods = network.uids();

        new OperatorReleases(cluster, network).upgrade(release);

        assertThat(network.uids()).isEqualTo(pods);

        machine.awaitExclusive();
        Eventually.await(
                "no overdue block", () -> nodes().stream().allMatch(node -> Node.hasBlockWithin(node, BLOCK_INTERVAL)));
        NodeStatus.Chain before = network.node("gold-0").orElseThrow().chain();
        Load.during(
                timenet.start(network.withOptions(Load.arguments(10))),
                () -> {
                    network.upgradeTo(release.image("time-node"));
                    network.awaitComplete();
                });

        TimeNetworkStatus after = network.status();
        assertThat(after.version()).isEqualTo(CurrentRelease.VERSION);
        assertThat(TestNetwork.lastRollout(after).waves()).isEqualTo(4);
        assertThat(TestNetwork.lastRollout(after).missedSlots()).isZero();
        assertThat(nodes())
                .allSatisfy(node -> {
                    assertThat(node.version()).isEqualTo(CurrentRelease.VERSION);
                    assertThat(node.chain().height()).isGreaterThan(before.height());
                    assertThat(node.chain().missedSlots()).isEqualTo(before.missedSlots());
                });
        network.assertEncrypted();
        network.assertOneHash();
    }

    private void startThePreviousRelease() {
        String yaml =
                network.yaml("Delete")
                        .replace("blockInterval: 4s", "blockInterval: " + BLOCK_INTERVAL.toSeconds() + "s");
        new OperatorReleases(cluster, network).startOnPrevious(yaml, folder);
        assertThat(nodes()).allSatisfy(node -> assertThat(node.commit()).startsWith(PreviousRelease.COMMIT));
    }

    private List<NodeStatus> nodes() {
        return TestNetwork.MASTERNODES.stream().map(name -> network.node(name).orElseThrow()).toList();
    }
}
