package io.timecoin.node.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.peers.api.ConfiguredPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkDeletionDetectorTest {
    private static final String GOLD = "testnet-gold-0-0.testnet-p2p.default.svc";
    private static final String FREE = "testnet-free-0-0.testnet-p2p.default.svc";

    @ParameterizedTest
    @CsvSource({
        "kubernetes.default.svc, true",
        "kubernetes.default.svc " + FREE + ", false",
        "'', false",
    })
    void itWasOursWhereNoPeerHasANameAndNamesAreAnswered(String known, boolean isOurs) throws ConfigException {
        NodeConfig.Peers peers = new NodeConfig.Peers.Fixed(List.of(peer(GOLD), peer(FREE)));

        assertThat(new NetworkDeletionDetector(peers, Arrays.asList(known.split(" "))::contains).isDeleted())
                .isEqualTo(isOurs);
    }

    @Test
    void whoHasNoPeersLosesNone() throws ConfigException {
        NodeConfig.Peers none = new NodeConfig.Peers.Fixed(List.of());

        assertThat(new NetworkDeletionDetector(none, NetworkDeletionDetector.CLUSTER_API_HOST::equals).isDeleted())
                .isFalse();
    }

    @Test
    void theListIsReadAsItIsNow(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("peers"), "[{address: '" + GOLD + ":1'}]");
        NetworkDeletionDetector network =
                new NetworkDeletionDetector(
                        new NodeConfig.Peers.InFile(file),
                        List.of(NetworkDeletionDetector.CLUSTER_API_HOST, FREE)::contains);
        assertThat(network.isDeleted()).isTrue();

        Files.writeString(file, "[{address: '" + FREE + ":1'}]");

        assertThat(network.isDeleted()).isFalse();
    }

    private static ConfiguredPeer peer(String host) {
        return new ConfiguredPeer(Optional.empty(), new PeerAddress(host, 24100), "");
    }
}
