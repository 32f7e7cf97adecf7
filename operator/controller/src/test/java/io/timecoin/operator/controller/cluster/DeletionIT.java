package io.timecoin.operator.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.rollout.simulation.Behaviour;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What happens to a network's objects when it is deleted ({@code storage.reclaim}). */
@ExtendWith(ApiServer.class)
@Execution(ExecutionMode.CONCURRENT)
class DeletionIT {
    private static final String GOLD = "{name: gold, tier: Gold, replicas: 2}";
    private static final String RETAINED =
            TestCluster.YAML.replace(GOLD, "{name: gold, tier: Gold, replicas: 2, storage: {reclaim: Retain}}");

    @Nested
    @SharedSetUp
    class OnOneNetwork {
        @AutoClose private TestCluster cluster;

        @BeforeAll
        void bootstrap(ApiServer.Running server) {
            cluster = new TestCluster(server);
            cluster.bootstrap();
        }

        @Test
        @Order(1)
        void settingRetainLaterAlsoKeepsKeysAndGenesis() {
            assertThat(identity(cluster)).isEmpty();

            cluster.apply(RETAINED, Behaviour.GOOD);
            cluster.awaitTrue("kept", () -> identity(cluster).size() == 9);

            cluster.apply(
                    TestCluster.YAML.replace(GOLD, GOLD.replace("2}", "2, storage: {reclaim: Delete}}")),
                    Behaviour.GOOD);
            cluster.awaitTrue("goes again", () -> identity(cluster).isEmpty());
            assertThat(cluster.status().history()).hasSize(1);
        }

        @Test
        @Order(2)
        void deletingTheNetworkDeletesAllItsObjects() {
            cluster.deleteNetwork();

            cluster.awaitTrue("nothing left", () -> cluster.versions().isEmpty());
        }
    }

    /**
     * Otherwise the old nodes would resolve their peers' names again and wait for each other. No kubelet is simulated
     * here.
     */
    @Test
    void recreatedNetworkWaitsForTheOldPodsToTerminate(ApiServer.Running server) {
        try (TestCluster cluster = new TestCluster(server)) {
            cluster.bootstrap();
            cluster.stopControllers();
            // The garbage collector has reached only one of the Pods.
            cluster.client.resource(cluster.all(Pod.class).getFirst()).delete();
            cluster.deleteNetwork();
            ClusterView.KINDS.stream()
                    .filter(kind -> kind != Pod.class)
                    .flatMap(kind -> cluster.all(kind).stream())
                    .forEach(cluster::remove);

            cluster.apply(TestCluster.YAML, Behaviour.GOOD);

            assertThat(cluster.awaitCondition("Degraded", "PredecessorGoing").getMessage()).startsWith("Pod testnet-");
            assertThat(cluster.all(Service.class)).isEmpty();
            cluster.all(Pod.class).forEach(cluster::remove);
            cluster.awaitTrue("its Services", () -> !cluster.all(Service.class).isEmpty());
        }
    }

    @Test
    void deletingTheNamespaceRemovesThePeerService(ApiServer.Running server) {
        try (TestCluster cluster = TestCluster.installed(server)) {
            cluster.bootstrap();
            cluster.stopControllers();
            cluster.all(Pod.class).forEach(pod -> cluster.client.resource(pod).delete());
            cluster.await(
                    "without a ready one", status -> status.masternodes() != null && status.masternodes().ready() == 0);
            assertThat(cluster.find(Service.class, "testnet-p2p")).as("where Pods alone are deleted").isPresent();

            cluster.client.namespaces().withName(cluster.namespace()).delete();

            cluster.awaitCondition("Ready", "NamespaceGoing");
            assertThat(cluster.find(Service.class, "testnet-p2p")).isEmpty();
        }
    }

    @Test
    void retainedObjectsAreAdoptedByANetworkOfTheSameName(ApiServer.Running server) {
        try (TestCluster cluster = new TestCluster(server)) {
            cluster.bootstrap(RETAINED);
            SortedMap<String, String> identity = identity(cluster);
            assertThat(identity)
                    .containsOnlyKeys(
                            "ConfigMap/testnet-genesis",
                            "PersistentVolumeClaim/data-testnet-gold-0-0",
                            "PersistentVolumeClaim/data-testnet-gold-1-0",
                            "Secret/testnet-free-0-key",
                            "Secret/testnet-funding",
                            "Secret/testnet-gold-0-key",
                            "Secret/testnet-gold-1-key",
                            "Secret/testnet-rpc-client",
                            "Secret/testnet-silver-0-key");

            cluster.deleteNetwork();
            cluster.awaitTrue("only that left", () -> cluster.versions().keySet().equals(identity.keySet()));

            cluster.bootstrap(RETAINED);
            assertThat(identity(cluster)).isEqualTo(identity);
        }
    }

    /** The UIDs of the objects that outlive the network. */
    private static SortedMap<String, String> identity(TestCluster cluster) {
        SortedMap<String, String> kept = new TreeMap<>();
        for (Class<? extends HasMetadata> kind : List.of(ConfigMap.class, Secret.class, PersistentVolumeClaim.class)) {
            cluster.all(kind).stream()
                    .filter(object -> object.getMetadata().getOwnerReferences().isEmpty())
                    .forEach(object ->
                            kept.put(
                                    object.getKind() + "/" + object.getMetadata().getName(),
                                    object.getMetadata().getUid()));
        }
        return kept;
    }
}
