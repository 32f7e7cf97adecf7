package io.timecoin.timenet.local.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.settings.HistoryMarker;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a local network may decide its first block. */
class LocalHistoryTest {
    private final TimeNetwork wanted = TimeNetworkCodec.parse(TestNetworks.YAML);
    private final NetworkFolder network;
    private final LocalHistory history;

    LocalHistoryTest(@TempDir Path folder) throws IOException {
        network = new NetworkFolder(folder.resolve("testnet"));
        new NodeProvisioner(network, new PortBlock(PortBlock.FIRST_BASE)).prepare(wanted);
        history = new LocalHistory(network);
    }

    @Test
    void aNetworkThatNeverRanStartsItsChain() {
        history.requireSource(wanted.getSpec());

        assertThat(network.path().resolve(HistoryMarker.FILE)).doesNotExist();
    }

    @Test
    void soDoesOneThatWaitsForItsGenesisTime() throws IOException {
        leaveStatusAt(0);
        Files.createDirectories(network.nodes().getFirst().store());

        history.requireSource(wanted.getSpec());

        assertThat(network.path().resolve(HistoryMarker.FILE)).doesNotExist();
    }

    @ParameterizedTest(name = "saved at height {0}")
    @ValueSource(longs = {0, 40})
    void savedKeysWithoutDataDoNotStartUntilABackupIsRestored(long height) throws IOException {
        leaveStatusAt(height);

        assertThatThrownBy(() -> history.requireSource(wanted.getSpec()))
                .hasMessageContainingAll("second history", "NODE restore", "down --data -n testnet");

        Files.createDirectories(network.nodes().getFirst().store());
        history.requireSource(wanted.getSpec());
        assertThat(network.path().resolve(HistoryMarker.FILE)).as("the other voters still wait for blocks").exists();
    }

    @Test
    void withPeersTheyStartAndWaitForBlocks() {
        leaveStatusAt(40);
        ObjectNode tree = (ObjectNode) TimeNetworkCodec.toTree(wanted);
        tree.withArray("/spec/peers").addObject().put("address", "127.0.0.1:24100");

        history.requireSource(TimeNetworkCodec.fromTree(tree).getSpec());

        assertThat(history.restoreAdvice()).isPresent();
    }

    private void leaveStatusAt(long height) {
        network.setStatus(
                TimeNetworkStatus.builder()
                        .chain(ChainStatus.ofHead(height, "ab".repeat(32), null, null, 4, 3, null, 0))
                        .build());
    }
}
