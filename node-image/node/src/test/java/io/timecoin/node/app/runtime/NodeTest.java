package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.api.NodeAccess;
import io.timecoin.api.file.UnusedKeyMark;
import io.timecoin.node.app.Main;
import io.timecoin.node.app.command.NodeExitCode;
import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.settings.VolumeNotice;
import io.timecoin.node.store.ChainStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeTest {
    @TempDir private Path directory;

    private List<TestNode> nodes = List.of();

    @AfterEach
    void stopAll() throws InterruptedException {
        for (TestNode node : nodes) {
            node.stop();
        }
    }

    @Test
    void aNetworkOfOneCommitsAloneAndGoesOnAfterARestart() throws Exception {
        nodes = TestNode.network(directory, 1);
        TestNode node = nodes.getFirst();
        node.start();
        node.awaitHeight(2);
        node.stop();

        long stored;
        try (ChainStore store = openStore(node)) {
            stored = store.load().head().orElseThrow().height();
            assertThat(stored).isGreaterThanOrEqualTo(2);
            assertThat(store.verify()).isEqualTo(stored + 1);
        }

        node.start();
        assertThat(node.height()).isGreaterThanOrEqualTo(stored);
        node.awaitHeight(stored + 2);
    }

    @Test
    @Tag("slow")
    void fourNodesFormAMeshCommitBlocksAndTakeOneBackAfterARestart() throws Exception {
        nodes = TestNode.network(directory, 4);
        for (TestNode node : nodes) {
            node.start();
        }
        TestNode.connect(nodes);
        for (TestNode node : nodes) {
            node.awaitPeers(3);
            node.awaitHeight(2);
        }

        TestNode absent = nodes.getLast();
        absent.stop();
        TestNode present = nodes.getFirst();
        long missed = present.height() + 3;
        present.awaitHeight(missed);
        absent.start();
        TestNode.connect(nodes);
        absent.awaitHeight(missed + 1);
        absent.awaitPeers(3);

        for (TestNode node : nodes) {
            node.awaitHeight(missed);
            assertThat(node.hash(missed)).isPresent().isEqualTo(present.hash(missed));
        }
    }

    @Test
    @Tag("slow")
    void aNodeBuiltForTheOtherNetworkRunsButNobodyTalksToIt() throws Exception {
        nodes = TestNode.network(directory, 2);
        nodes.getFirst().start();
        nodes.getLast().start(Map.of("network", "Mainnet"));
        TestNode.connect(nodes);

        for (TestNode node : nodes) {
            node.awaitFailedHandshake();
            assertThat(node.status().get("peers")).isEmpty();
        }
        assertThat(nodes.getLast().status().get("network").asText()).isEqualTo("Mainnet");
    }

    @Test
    @Tag("slow")
    void dataAreVerifiedBackedUpAndFetchedAgainByCommand() throws Exception {
        nodes = TestNode.network(directory, 1);
        TestNode node = nodes.getFirst();
        node.start();
        node.awaitHeight(1);
        node.stop();
        String config = node.configFile().toString();

        assertThat(Main.commandLine().execute("verify", "--config", config)).isEqualTo(NodeExitCode.STOPPED);
        assertThat(Main.commandLine().execute("resync", "--config", config)).isEqualTo(NodeExitCode.STOPPED);

        try (ChainStore store = openStore(node)) {
            assertThat(store.load().head()).isEmpty();
            assertThat(store.load().consensusRecord()).isPresent();
        }
    }

    @Test
    @Tag("slow")
    void aLateFounderCountsAtOnceOnItsFirstDiskAndNotOnTheNext() throws Exception {
        nodes = TestNode.network(directory, 3);
        TestNode late = nodes.getLast();
        nodes.get(0).start();
        nodes.get(1).start();
        TestNode.connect(nodes);
        nodes.getFirst().awaitHeight(1);
        // The chain now waits for the third voter, so no block could end an abstention.
        nodes.get(1).stop();

        late.start();
        TestNode.connect(nodes);
        late.awaitHeight(nodes.getFirst().height() + 2);
        assertThat(late.status().at("/readiness/abstention").isNull()).isTrue();

        late.stop();
        late.start(Map.of("dataDir", directory.resolve("new disk").toString()));
        nodes.get(1).start();
        TestNode.connect(nodes);
        late.await("an abstention", () -> late.status().at("/readiness/abstention/cause").asText().equals("LostDisk"));
    }

    @Test
    void aVoterSignsOnceItsPlatformHasNamedTheVolumeThatItsDataNames() throws Exception {
        nodes = TestNode.network(directory, 1);
        TestNode node = nodes.getFirst();
        node.start();
        assertThat(nameVolume(node, "a", "known")).contains("true");
        node.awaitHeight(1);
        node.stop();
        Files.createFile(directory.resolve(VolumeNotice.MARKER_FILE));

        node.start();
        assertThat(nameVolume(node, "b", "known")).contains("false");
        node.await(
                "an abstention",
                () -> node.status().at("/readiness/abstention/cause").asText().equals("UnverifiedDisk"));

        assertThat(nameVolume(node, "b", "vouched")).contains("true");
        node.awaitHeight(node.height() + 1);
    }

    private static String nameVolume(TestNode node, String id, String origin) throws Exception {
        NodeAccess access = node.access();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(access.resolve("/volume"))
                                    .header("Authorization", access.authorization().orElseThrow())
                                    .POST(
                                            HttpRequest.BodyPublishers.ofString(
                                                    "{\"id\": \"%s\", \"origin\": \"%s\"}".formatted(id, origin)))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    @Test
    void aPortInUseIsNamedAndNothingStaysOpen() throws Exception {
        nodes = TestNode.network(directory, 1);
        TestNode node = nodes.getFirst();
        for (String setting : List.of("p2p.listen", "rpc.listen")) {
            try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                String address = "127.0.0.1:" + taken.getLocalPort();
                NodeSetup colliding = node.setup(Map.of(setting, address));

                assertThatThrownBy(() -> Node.start(colliding, new SystemClock(), () -> false))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining(Integer.toString(taken.getLocalPort()))
                        .hasMessageContaining("Stop the program that holds the port");
            }
        }

        Path mark = new UnusedKeyMark(node.setup(Map.of()).config().keyFile()).file();
        assertThat(mark).as("a failed start leaves the key unused").exists();
        node.start();
        node.awaitHeight(1);
        assertThat(mark).doesNotExist();
    }

    private static ChainStore openStore(TestNode node) throws Exception {
        NodeSetup setup = node.setup(Map.of());
        return ChainStore.open(setup.config().dataDir(), setup.identity());
    }
}
