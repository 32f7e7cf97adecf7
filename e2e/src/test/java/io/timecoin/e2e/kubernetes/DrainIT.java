package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What a drained node means to a network. Alone on the cluster, since its Pods leave the node as well. */
@OnCluster(ClusterLayout.ONE_NODE)
@ResourceLock(OnCluster.NODES)
@Order(5)
class DrainIT {
    private final TestCluster cluster;
    private final TestNetwork network;

    DrainIT(TestCluster cluster) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
    }

    @BeforeEach
    void bringUp() {
        network.bringUp();
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void aDrainTakesAsManyMasternodesAsTheQuorumAllowsAndIsThenRefused() {
        String node = network.pods().getFirst().getSpec().getNodeName();
        try {
            String said =
                    cluster.refused(
                            "drain",
                            node,
                            "--pod-selector=time-coin.io/network=testnet",
                            "--ignore-daemonsets",
                            "--delete-emptydir-data",
                            "--timeout=20s");

            assertThat(said).contains("Cannot evict pod", "disruption budget");
            TimeNetworkStatus status =
                    network.await("one masternode short", seen -> TestNetwork.ready(seen) == 3);
            assertThat(TestNetwork.isTrue(status, "Ready")).isTrue();
            long before = network.height();
            Eventually.await("blocks go on", () -> network.height() > before + 2);
        } finally {
            cluster.kubectl("uncordon", node);
        }

        network.await("whole again", status -> TestNetwork.connections(status) == 6);
        network.assertOneHash();
    }
}
