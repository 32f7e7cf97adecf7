package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the operator with the RBAC permissions of one namespace, under its quota and the restricted Pod Security
 * Standard. The network is then drained. Both tests need exclusive use of the cluster.
 */
@OnCluster(ClusterLayout.ONE_NODE)
@ResourceLock(OnCluster.NODES)
@Order(0)
class OneNamespaceIT {
    private final TestCluster cluster;
    private final TestNetwork network;

    OneNamespaceIT(TestCluster cluster) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
    }

    @BeforeEach
    void stopTheOperatorOfAll() {
        scaleTheOperatorOfAll(0);
        Eventually.await("no other operator", () -> cluster.operatorPods().isEmpty());
    }

    @AfterEach
    void remove() {
        network.remove();
        scaleTheOperatorOfAll(2);
        cluster.awaitOperator();
    }

    @Test
    void itReportsAnExceededQuotaAndItsDisruptionBudgetLimitsADrain() {
        startOnceTheQuotaHasRoom();
        drainAsFarAsTheQuorumAllows();
    }

    private void startOnceTheQuotaHasRoom() {
        network.kubectl(
                "create", "quota", "team", "--hard=pods=5,requests.cpu=1,requests.memory=3Gi,limits.memory=3Gi");
        install();
        network.kubectl("rollout", "status", "deployment/time-operator", "--timeout=8m");

        network.apply(network.yaml("Delete"));
        network.await(
                "refused a Pod",
                status ->
                        status.conditions().stream()
                                .anyMatch(condition -> condition.getMessage().contains("exceeded quota")));
        network.kubectl("patch", "quota", "team", "-p", "{\"spec\":{\"hard\":{\"pods\":6}}}");

        assertThat(TestNetwork.connections(network.awaitComplete())).isEqualTo(6);
    }

    private void drainAsFarAsTheQuorumAllows() {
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
            TimeNetworkStatus status = network.await("one masternode short", seen -> TestNetwork.ready(seen) == 3);
            assertThat(TestNetwork.isTrue(status, "Ready")).isTrue();
            long before = network.height();
            Eventually.await("blocks go on", () -> network.height() > before + 2);
        } finally {
            cluster.kubectl("uncordon", node);
        }

        network.await("whole again", status -> TestNetwork.connections(status) == 6);
        network.assertOneHash();
    }

    /** Installs only the namespaced objects; a cluster administrator would install the rest. */
    private void install() {
        String manifests =
                cluster.kubectl("kustomize", cluster.manifests().resolve("operator-one-namespace").toString())
                        .replace(TestCluster.OPERATOR_NAMESPACE, network.namespace());
        cluster.client().resourceList(manifests).items().stream()
                .filter(Namespaced.class::isInstance)
                .forEach(object -> cluster.client().resource(object).create());
    }

    private void scaleTheOperatorOfAll(int replicas) {
        cluster.kubectl(
                "-n", TestCluster.OPERATOR_NAMESPACE, "scale", "deployment/time-operator", "--replicas=" + replicas);
    }
}
