package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.status.NodeStatus;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What a cluster does to a network: Pods killed, operators killed and replaced. */
@OnCluster(ClusterKind.SOURCE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FaultIT {
    private final TestCluster cluster;
    private final TestNetwork network;

    FaultIT(TestCluster cluster) {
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
    void aKilledMasternodeComesBackUnderItsKeyAndCatchesUp() {
        long before = network.height();
        Optional<String> identity = identity("gold-0");

        network.kubectl("delete", "pod", network.pod("gold-0"), "--force", "--grace-period=0");

        network.awaitHeight(before + 5);
        network.await("connected again", status -> TestNetwork.connections(status) == 6);
        assertThat(identity("gold-0")).isPresent().isEqualTo(identity);
        network.assertOneHash();
    }

    private Optional<String> identity(String masternode) {
        return network.node(masternode).map(NodeStatus::nodeId);
    }

    @Test
    void anUpgradeGoesOnWhenEveryReplicaOfTheOperatorIsKilledInTheMiddle() {
        try (PodHistory pods = network.watchPods()) {
            network.upgradeTo(Images.NEXT_NODE);
            network.await(
                    "in its second wave",
                    status -> status.rollout() != null && status.rollout().wave() == 2);

            killOperators();
            TimeNetworkStatus after = network.awaitComplete();

            assertThat(after.version()).isEqualTo("1.2.1");
            assertThat(TestNetwork.lastRollout(after).waves()).isEqualTo(4);
            assertThat(TestNetwork.MASTERNODES)
                    .allSatisfy(node ->
                            assertThat(pods.made(network.pod(node)))
                                    .as("Pods that %s has had", node)
                                    .isEqualTo(2));
        }
        network.assertOneHash();
    }

    private void killOperators() {
        cluster.kubectl(
                "-n",
                TestCluster.OPERATOR_NAMESPACE,
                "delete",
                "pod",
                "-l",
                "app.kubernetes.io/name=time-operator",
                "--force",
                "--grace-period=0");
    }

    @Test
    void anOperatorOfAnotherVersionRestartsNoMasternode() {
        SortedMap<String, String> before = network.uids();
        try {
            useOperator(Images.NEXT_OPERATOR);

            network.patch("{\"spec\":{\"rollout\":{\"historyLimit\":5}}}");
            network.await("seen by the new operator", network::isAboutSpec);
            network.awaitComplete();

            assertThat(network.uids()).isEqualTo(before);
        } finally {
            useOperator(Images.OPERATOR);
        }
        assertThat(network.uids()).isEqualTo(before);
    }

    private void useOperator(String image) {
        cluster.kubectl(
                "-n",
                TestCluster.OPERATOR_NAMESPACE,
                "set",
                "image",
                "deployment/time-operator",
                "operator=" + image);
        cluster.awaitOperator();
    }
}
