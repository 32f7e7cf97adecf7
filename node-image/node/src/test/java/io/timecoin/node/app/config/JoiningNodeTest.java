package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.app.runtime.TestNode;
import io.timecoin.node.chain.Genesis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node configured with only a genesis hash and one peer address. */
class JoiningNodeTest {
    private static final String OTHER = "ab".repeat(32);

    @TempDir private Path directory;

    private final List<TestNode> nodes = new ArrayList<>();

    @AfterEach
    void stopAll() throws InterruptedException {
        for (TestNode node : nodes) {
            node.stop();
        }
    }

    @Test
    @Tag("slow")
    void itAsksItsPeerForTheGenesisKeepsItAndFollowsTheChain() throws Exception {
        nodes.addAll(TestNode.network(directory, 1));
        TestNode first = nodes.getFirst();
        first.start();
        first.awaitHeight(2);
        String hash = first.status().at("/chain/genesisHash").asText();
        TestNode joiner = TestNode.joining(directory, first, hash);
        nodes.add(joiner);

        joiner.start(Map.of("sync.trustedHeight", "2", "sync.trustedHash", first.hash(2).orElseThrow()));

        joiner.awaitHeight(2);
        Genesis kept = GenesisLoader.read(joiner.setup(Map.of()).config().dataDir().resolve("genesis.json"));
        assertThat(kept.hash()).hasToString(hash);
        assertThat(joiner.hash(2)).isEqualTo(first.hash(2));
    }

    @Test
    void aFileOfAnotherGenesisIsRefusedAndToldApart() throws Exception {
        TestNode node = TestNode.network(directory, 1).getFirst();

        assertThatThrownBy(() -> node.setup(Map.of("genesisHash", OTHER)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("genesisHash names " + OTHER);
    }

    @Test
    void commandsOnDataSayWhatTheNodeLacks() throws Exception {
        TestNode node = TestNode.network(directory, 1).getFirst();
        Files.delete(directory.resolve("genesis.json"));
        NodeConfig config = ConfigReader.read(node.configFile(), Map.of(), Map.of("genesisHash", OTHER));

        assertThatThrownBy(() -> NodeSetup.read(config))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("start it, and it asks its peers");
    }
}
