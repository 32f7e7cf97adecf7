package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.timecoin.e2e.Timenet;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network loses all of its volumes, and goes on from what its schedule has saved. */
@OnCluster(ClusterLayout.ONE_NODE)
@Order(3)
class BackupIT {
    private final TestCluster cluster;
    private final TestNetwork network;
    private final Timenet timenet;

    BackupIT(TestCluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
        timenet = Timenet.forClusters(folder);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void aNetworkMadeFromABackupMakesBlocksAndPays() {
        cluster.client()
                .resource(
                        new PersistentVolumeClaimBuilder()
                                .withNewMetadata()
                                .withName("backups")
                                .withNamespace(network.namespace())
                                .endMetadata()
                                .withNewSpec()
                                .withAccessModes("ReadWriteOnce")
                                .withNewResources()
                                .addToRequests("storage", new Quantity("1Gi"))
                                .endResources()
                                .endSpec()
                                .build())
                .create();
        network.apply(
                network.yaml("Retain") + "  backup: {schedule: '* * * * *', claimName: backups}\n");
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
}
