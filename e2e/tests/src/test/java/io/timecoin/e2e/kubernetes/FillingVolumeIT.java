package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Timenet;
import io.timecoin.node.status.DiskSpace;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.status.ConditionType;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a masternode's volume, on a storage class whose volumes have a real size and expand online. */
@OnCluster(ClusterLayout.ONE_NODE)
class FillingVolumeIT {
    private static final int MIB = 1 << 20;
    private static final String CLAIM = "data-testnet-gold-0-0";
    private static final String BOUNDED = "size: 512Mi, storageClassName: bounded";

    /** Less than a tenth of the volume, and enough for the node to keep running. */
    private static final long LEFT_FREE = 40L * MIB;

    private final TestCluster cluster;
    private final TestNetwork network;

    FillingVolumeIT(TestCluster cluster) {
        this.cluster = cluster;
        network = new TestNetwork(cluster);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void aFillingVolumeWarnsAndGrowsWithoutARestart(@TempDir Path folder) throws IOException {
        assumeTrue(cluster.option().equals("source"), "kind has no volumes that fill up");
        network.apply(withGoldStorage(BOUNDED));
        network.awaitComplete();
        assertThat(await(ConditionType.DISK_SPACE_AVAILABLE, "AsExpected").getStatus()).isEqualTo("True");
        SortedMap<String, String> pods = network.uids();
        NodeStatus before = Eventually.find("a status", () -> network.node("gold-0"));
        assertThat(before.disk().map(DiskSpace::totalBytes)).contains(512L * MIB);

        fill(cluster.volumes().resolve(claim("{.spec.volumeName}")));

        assertThat(await(ConditionType.DISK_SPACE_AVAILABLE, "DiskAlmostFull").getMessage()).startsWith("gold-0: ");
        assertThat(Timenet.forClusters(folder).run(network.withOptions("status")).output())
                .contains("warning", "DiskAlmostFull", "storage.maxSize");
        assertThat(claim("{.spec.resources.requests.storage}")).isEqualTo("512Mi");

        network.apply(withGoldStorage(BOUNDED + ", maxSize: 8Gi"));

        await(ConditionType.DISK_SPACE_AVAILABLE, "AsExpected");
        await(ConditionType.VOLUMES_MATCH, "AsExpected");
        assertThat(claim("{.spec.resources.requests.storage} {.status.capacity.storage}")).isEqualTo("1Gi 1Gi");
        NodeStatus after = Eventually.find("a status", () -> network.node("gold-0"));
        assertThat(after.disk().map(DiskSpace::totalBytes)).contains(1024L * MIB);
        assertThat(after.startedAt()).isEqualTo(before.startedAt());
        assertThat(network.uids()).isEqualTo(pods);
        assertThat(network.find().orElseThrow().getSpec().masternodes().getFirst().storage().size()).isEqualTo("512Mi");
        network.awaitHeight(after.chain().height() + 1);
    }

    /** The files of a bounded volume count as the node's memory, so its limit is higher. */
    private String withGoldStorage(String storage) {
        return network.yaml("Delete").replaceFirst("size: 1Gi", storage).replaceFirst("memory: 384Mi", "memory: 640Mi");
    }

    private static void fill(Path volume) throws IOException {
        byte[] block = new byte[MIB];
        try (OutputStream filler = Files.newOutputStream(volume.resolve("filler"))) {
            while (volume.toFile().getUsableSpace() > LEFT_FREE) {
                filler.write(block);
            }
        }
    }

    private String claim(String jsonPath) {
        return network.kubectl("get", "pvc", CLAIM, "-o", "jsonpath=" + jsonPath).strip();
    }

    private Condition await(ConditionType type, String reason) {
        return Eventually.find(
                type.text() + " with the reason " + reason,
                () -> type.findIn(network.status()).filter(one -> reason.equals(one.getReason())));
    }
}
