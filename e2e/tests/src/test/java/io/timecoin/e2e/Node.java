package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A client for a masternode's RPC port. */
public record Node(String address) {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The node's status, or empty if it does not respond. */
    public Optional<NodeStatus> status() {
        return get("/status").filter(json -> json.has("nodeId")).map(json -> StatusCodec.parse(json.toString()));
    }

    /** The chain height, or -1 if the node does not respond. */
    public long height() {
        return status().map(status -> status.chain().height()).orElse(-1L);
    }

    /** The reported version, or an empty string if the node does not respond. */
    public String version() {
        return status().map(NodeStatus::version).orElse("");
    }

    /** The hash of the node's block at this height, if it is among the recent blocks. */
    public Optional<String> hash(long height) {
        return status().stream()
                .flatMap(status -> status.chain().recent().stream())
                .filter(block -> block.height() == height)
                .map(NodeStatus.RecentBlock::hash)
                .findFirst();
    }

    /** Whether the slot of a node's head block began less than this long ago. */
    public static boolean hasBlockWithin(NodeStatus node, Duration age) {
        return node.chain().headTime().filter(slot -> slot.plus(age).isAfter(Instant.now())).isPresent();
    }

    /** Whether all nodes have the same block at their highest common height. */
    static boolean agree(List<Node> nodes) {
        long common = nodes.stream().mapToLong(Node::height).min().orElse(0);
        List<String> hashes = nodes.stream().flatMap(node -> node.hash(common).stream()).toList();
        assertThat(hashes.stream().distinct().count())
                .as("hashes at height %d: %s", common, hashes)
                .isLessThanOrEqualTo(1);
        return common > 0 && hashes.size() == nodes.size();
    }

    Optional<JsonNode> get(String path) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(address + path)).timeout(ANSWER_LIMIT).build();
            return Optional.of(JSON.readTree(HTTP.send(request, BodyHandlers.ofString()).body()));
        } catch (IOException notThere) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
    }
}
