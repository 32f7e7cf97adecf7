package io.timecoin.operator.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.crds.v1alpha1.status.ConnectionCounts;
import io.timecoin.crds.v1alpha1.status.MasternodeCounts;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.operator.controller.resources.ConfigMaps;
import io.timecoin.operator.controller.resources.FundingSecret;
import io.timecoin.operator.platform.MasternodeKey;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the operator against an API server, from a new TimeNetwork to a running network, and checks the objects that it
 * creates.
 */
@ExtendWith(ApiServer.class)
@SharedSetUp
class LifecycleIT {
    @AutoClose private TestCluster cluster;

    @BeforeAll
    void bootstrap(ApiServer.Running server) {
        cluster = new TestCluster(server);
        cluster.bootstrap();
    }

    @Test
    @Order(1)
    void appliedNetworkBecomesRunning() {
        TimeNetworkStatus status = cluster.status();
        assertThat(status.phase()).isEqualTo(Phase.RUNNING);
        assertThat(status.version()).isEqualTo("1.0.0");
        assertThat(status.masternodes()).extracting(MasternodeCounts::summary).isEqualTo("4/4");
        assertThat(status.connections()).extracting(ConnectionCounts::summary).isEqualTo("6/6");
        assertThat(cluster.all(StatefulSet.class))
                .extracting(set -> set.getMetadata().getName())
                .containsExactlyInAnyOrder("testnet-gold-0", "testnet-gold-1", "testnet-silver-0", "testnet-free-0");
        assertThat(cluster.all(Pod.class)).hasSize(4);
        cluster.awaitEvents("RolloutStarted", "RolloutComplete");
    }

    @Test
    @Order(2)
    void genesisListsTheKeysInTheSecrets() {
        ConfigMap stored = cluster.find(ConfigMap.class, "testnet-genesis").orElseThrow();
        Genesis genesis = Genesis.parse(stored.getData().getOrDefault(ConfigMaps.GENESIS_FILE, ""));
        assertThat(genesis.members()).hasSize(4);
        assertThat(cluster.all(Secret.class)).hasSize(6);
        MasternodeKey funding = FundingSecret.key(cluster.find(Secret.class, "testnet-funding").orElseThrow());
        assertThat(genesis.allocations())
                .extracting(Genesis.Allocation::address)
                .containsOnly(Address.of(funding.publicKey(), NetworkType.TESTNET).toString());
    }

    @Test
    @Order(3)
    void allObjectsAreOwnedByTheNetwork() {
        assertThat(cluster.ownersOfAll()).containsOnly("TimeNetwork", "StatefulSet");
    }

    @Test
    @Order(4)
    void nothingIsWrittenWhileNothingChanges() {
        Map<String, String> before = cluster.versions();
        long height = cluster.nodes.height();

        cluster.awaitTrue("5 blocks later", () -> cluster.nodes.height() >= height + 5);

        assertThat(cluster.versions()).isEqualTo(before);
    }
}
