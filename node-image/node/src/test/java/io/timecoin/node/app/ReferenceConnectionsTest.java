package io.timecoin.node.app;

import static io.timecoin.node.app.ReferenceVoice.HANDSHAKE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.api.NodeAccess;
import io.timecoin.node.app.runtime.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Interoperation with reference nodes, which {@code peers} lists without an id (protocol.md, Reference nodes). */
@Tag("slow")
class ReferenceConnectionsTest {
    /** A busy reference node loses parts of lines longer than a few kilobytes (protocol.md, Reference nodes). */
    private static final int SHORT_LINE = 8_192;

    /** The messages that a reference node may receive: it answers or safely ignores each of them. */
    private static final Set<String> HARMLESS =
            Set.of("Handshake", "Ack", "Ping", "Pong", "GetPeers", "PeersResponse", "BlocksResponse");

    @TempDir private Path directory;
    private final List<AutoCloseable> open = new ArrayList<>();
    private List<TestNode> nodes = List.of();
    private ServerSocket reference;

    @BeforeEach
    void aReferenceNodeListens() throws IOException {
        reference = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        open.add(reference);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
        for (TestNode node : nodes) {
            node.stop();
        }
    }

    @Test
    void aReferenceNodeIsDialledGreetedKeptAndCountedAsAnotherVersion() throws Exception {
        startNodes(1);
        ReferenceVoice voice = accept();

        voice.hearHandshake();
        for (String line : Transcript.named("accepted_handshake_and_every_query").ofNode().subList(0, 2)) {
            voice.say(line);
        }

        assertThat(kinds(voice.hearAndAnswerPing())).isSubsetOf("Ping", "GetPeers", "PeersResponse");
        voice.say("\"GetBlockHeight\"");
        assertThat(kinds(voice.hearAll()))
                .contains("BlockHeightResponse")
                .isSubsetOf("GetPeers", "PeersResponse", "BlockHeightResponse");
        JsonNode peer = nodes.getFirst().status().at("/peers/0");
        assertThat(peer.get("name").asText()).isEqualTo("old");
        assertThat(peer.get("version").asText()).isEmpty();
        assertThat(peer.get("direction").asText()).isEqualTo("Outbound");
        assertThat(nodes.getFirst().get("/metrics"))
                .contains(
                        "time_node_peer_connected{direction=\"outbound\",encrypted=\"false\",peer=\"old\",version=\"reference\"} 1");
    }

    /** A reference node's claims about blocks carry no proof. */
    @Test
    void theProposalsVotesAndBlocksOfAReferenceNodeChangeNothing() throws Exception {
        startNodes(1);
        TestNode node = nodes.getFirst();
        ReferenceVoice voice = accept();
        voice.hearHandshake();

        for (String line : Transcript.named("bft_round_committed_by_one_vote_of_a_stranger").ofNode()) {
            voice.say(line);
        }

        assertThat(kinds(voice.hearAll())).isSubsetOf("Ping", "GetPeers", "PeersResponse");
        long before = node.height();
        node.awaitHeight(before + 2);
        assertThat(node.status().get("peers")).hasSize(1);
    }

    /** This also holds while blocks are decided, and when it requests more than fits on one line. */
    @Test
    void aReferenceNodeHearsNothingThatHarmsIt() throws Exception {
        startNodes(4);
        ReferenceVoice dialled = accept();
        List<String> heard = new ArrayList<>(List.of(dialled.hearHandshake()));
        dialled.say("{\"Ack\":{\"message_type\":\"Handshake\"}}");
        ReferenceVoice dialling = ReferenceVoice.dial(nodes.getFirst().p2pAddress());
        open.add(dialling);
        dialling.say(HANDSHAKE);

        nodes.getFirst().awaitHeight(4);
        dialled.say("{\"GetBlocks\":[0,1000]}");
        heard.addAll(dialled.hearAll());
        heard.addAll(dialling.hearAll());

        assertThat(kinds(heard)).contains("BlocksResponse").isSubsetOf(HARMLESS.stream().toList());
        assertThat(heard)
                .allSatisfy(line -> assertThat(line.getBytes(StandardCharsets.UTF_8)).hasSizeBetween(1, SHORT_LINE));
    }

    /** A reference node knows no block between the slots, so it must not be offered one unasked. */
    @Test
    void aReferenceNodeStaysConnectedWhileExtraBlocksCome() throws Exception {
        start(TestNode.network(directory, 1, Duration.ofHours(1)));
        TestNode node = nodes.getFirst();
        ReferenceVoice voice = accept();
        voice.hearHandshake();
        voice.say("{\"Ack\":{\"message_type\":\"Handshake\"}}");
        List<String> heard = new ArrayList<>(voice.hearAll());

        for (int height : List.of(1, 2)) {
            node.await("an open slot", () -> openSlot(node, height).statusCode() == 200);
            node.awaitHeight(height);
        }
        assertThat(node.call("getblock", 2).path("extra").asBoolean()).isTrue();

        heard.addAll(voice.hearAll());
        assertThat(kinds(heard)).isSubsetOf("Ping", "GetPeers", "PeersResponse");
        assertThat(node.status().get("peers")).hasSize(1);
    }

    private static HttpResponse<String> openSlot(TestNode node, int height) throws Exception {
        NodeAccess access = node.access();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(access.resolve("/open-slot"))
                            .header("Authorization", access.authorization().orElseThrow())
                            .POST(HttpRequest.BodyPublishers.ofString("{\"height\": %d}".formatted(height)))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    private void startNodes(int size) throws Exception {
        start(TestNode.network(directory, size));
    }

    private void start(List<TestNode> network) throws Exception {
        nodes = network;
        for (TestNode node : nodes) {
            node.start();
        }
        TestNode.connect(nodes, List.of("{address: \"127.0.0.1:%d\", name: old}".formatted(reference.getLocalPort())));
    }

    private ReferenceVoice accept() throws IOException {
        ReferenceVoice voice = new ReferenceVoice(reference.accept());
        open.add(voice);
        return voice;
    }

    private static List<String> kinds(List<String> lines) throws IOException {
        List<String> kinds = new ArrayList<>();
        for (String line : lines) {
            kinds.add(ReferenceVoice.kind(line));
        }
        return kinds;
    }
}
