package io.timecoin.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.timecoin.api.NodeAccess;
import io.timecoin.console.network.ChangeRequest;
import io.timecoin.console.network.NetworkChange;
import io.timecoin.console.network.RefusedException;
import io.timecoin.console.network.WatchedNetwork;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.operator.rollout.network.Revision;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Masternodes that report every pair as connected, except the pairs that a test disconnects. */
final class FakeNetwork implements WatchedNetwork, AutoCloseable {
    private final TreeMap<String, HttpServer> servers = new TreeMap<>();
    private final TreeSet<String> apart = new TreeSet<>();
    private static final JsonMapper JSON = new JsonMapper();

    /** The call results of all masternodes, keyed by method and parameters, such as {@code getblock[7]}. */
    final Map<String, String> results = new ConcurrentHashMap<>();

    /** Results that differ on one masternode, keyed by its name, a space and the call. */
    final Map<String, String> ownResults = new ConcurrentHashMap<>();

    /** The {@code data} of the errors with which calls fail. */
    final Map<String, String> errors = new ConcurrentHashMap<>();

    /** Every call so far, after the name of the masternode and a space. */
    final Queue<String> calls = new ConcurrentLinkedQueue<>();

    final List<String> stopped = new CopyOnWriteArrayList<>();

    final List<NetworkChange> changes = new ArrayList<>();

    /** Masternodes that are too busy to answer. */
    final Set<String> unavailable = ConcurrentHashMap.newKeySet();

    /** Methods that the masternodes are too old to have. */
    final Set<String> unknownMethods = ConcurrentHashMap.newKeySet();

    volatile String image = "time-node:1";
    volatile boolean paused;
    volatile boolean pausesOnRequest;
    long generation = 1;
    volatile boolean isDiskFull;

    List<String> events = List.of("2026-01-01T00:00:00Z RolloutStarted: <b>bold</b>");
    Optional<String> refusal = Optional.empty();
    TimeNetworkStatus status = TimeNetworkStatus.builder().build();

    FakeNetwork(int masternodes) throws IOException {
        this(IntStream.range(0, masternodes).mapToObj("gold-%02d"::formatted).toList());
    }

    FakeNetwork(List<String> masternodes) throws IOException {
        for (String name : masternodes) {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext(
                    "/status",
                    exchange -> {
                        boolean busy = unavailable.contains(name);
                        String text = busy ? "{\"error\":\"busy\"}" : answer(name).toString();
                        byte[] body = text.getBytes(StandardCharsets.UTF_8);
                        try (exchange) {
                            exchange.sendResponseHeaders(busy ? 503 : 200, body.length);
                            exchange.getResponseBody().write(body);
                        }
                    });
            server.createContext(
                    "/",
                    exchange -> {
                        try (exchange) {
                            byte[] body =
                                    call(name, JSON.readTree(exchange.getRequestBody()))
                                            .toString()
                                            .getBytes(StandardCharsets.UTF_8);
                            exchange.sendResponseHeaders(200, body.length);
                            exchange.getResponseBody().write(body);
                        }
                    });
            servers.put(name, server);
        }
        results.put("getblockchaininfo[]", "{}");
        unknownMethods.add("getaddressmempool");
        servers.values().forEach(HttpServer::start);
    }

    /** Returns the prepared result, or a not-found error. */
    private ObjectNode call(String name, JsonNode request) {
        String call = request.path("method").asText() + request.path("params");
        ObjectNode answer = JSON.createObjectNode();
        calls.add(name + " " + call);
        Optional<String> result = Optional.ofNullable(ownResults.getOrDefault(name + " " + call, results.get(call)));
        if (unknownMethods.contains(request.path("method").asText())) {
            answer.putObject("error").put("code", -32_601).put("message", "Method not found");
        } else if (errors.containsKey(call)) {
            answer.putObject("error")
                    .put("code", -1)
                    .put("message", "failed: " + call)
                    .putRawValue("data", new RawValue(errors.get(call)));
        } else if (result.isPresent()) {
            answer.putRawValue("result", new RawValue(result.get()));
        } else {
            answer.putObject("error")
                    .put("code", -5)
                    .put("message", "not found: " + call)
                    .putObject("data")
                    .put("reason", "NOT_FOUND");
        }
        return answer;
    }

    void prune(String masternode, int historyFrom) {
        ownResults.put(masternode + " getblockchaininfo[]", "{\"pruneheight\": " + historyFrom + "}");
    }

    void takeApart(String one, String other) {
        apart.add(one + " " + other);
        apart.add(other + " " + one);
    }

    void stop(String masternode) {
        Objects.requireNonNull(servers.get(masternode)).stop(0);
        servers.keySet().forEach(other -> takeApart(masternode, other));
    }

    private ObjectNode answer(String name) {
        ObjectNode json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("nodeId", id(name))
                        .put("tier", "Gold")
                        .put("version", "1.0.0");
        json.putObject("readiness").put("ready", true).put("reason", "caught up");
        json.putObject("payments").put("approves", true);
        json.putObject("chain")
                .put("height", 7)
                .put("headHash", "5f".repeat(32))
                .putArray("recent")
                .addObject()
                .put("height", 7)
                .put("hash", "5f".repeat(32));
        ArrayNode members = json.putObject("consensus").putArray("members");
        ArrayNode peers = json.putArray("peers");
        for (String other : servers.keySet()) {
            members.addObject().put("nodeId", id(other)).put("name", other);
            if (!other.equals(name) && !apart.contains(name + " " + other)) {
                peers.addObject()
                        .put("nodeId", id(other))
                        .put("direction", name.compareTo(other) < 0 ? "Outbound" : "Inbound")
                        .put("encrypted", true)
                        .put("connectedSeconds", 90.5)
                        .put("rttMillis", 0.4567);
            }
        }
        return json;
    }

    private static String id(String name) {
        return NodeId.of(key(name)).toHex();
    }

    /** A masternode's public key. */
    static PublicKey key(String name) {
        return PublicKey.fromHex("%064x".formatted(name.hashCode()));
    }

    @Override
    public TimeNetwork resource() {
        TimeNetwork network =
                TimeNetworkCodec.parse(
                        """
                        apiVersion: time-coin.io/v1alpha1
                        kind: TimeNetwork
                        spec:
                          image: %s
                          chain: {network: Testnet}
                          masternodes: [{name: gold, tier: Gold, replicas: 1}]
                          rollout: {paused: %s}
                        """
                                .formatted(image, paused));
        network.setMetadata(new ObjectMetaBuilder().withName("fake").withGeneration(generation).build());
        network.setStatus(status);
        return network;
    }

    /** Returns the ID of the revision that the spec has with an image. */
    String revision(String ofImage) {
        return Revision.of(resource().getSpec(), ofImage).id();
    }

    /** A stall of a busy machine must not make a node silent. */
    @Override
    public Duration statusTimeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public List<String> events() {
        return events;
    }

    @Override
    public SortedMap<String, NodeAccess> nodes() {
        TreeMap<String, NodeAccess> nodes = new TreeMap<>();
        servers.forEach((name, server) ->
                nodes.put(
                        name,
                        new NodeAccess(
                                URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                                Optional.of("the secret of a node"))));
        return nodes;
    }

    @Override
    public List<String> stopped() {
        return stopped;
    }

    @Override
    public String commandOptions() {
        return " -n fake";
    }

    @Override
    public void change(ChangeRequest request) throws IOException, RefusedException {
        request.requireAsOffered(resource());
        if (isDiskFull) {
            throw new IOException("No space left on device");
        }
        if (refusal.isPresent()) {
            throw new RefusedException(refusal.get(), new IllegalStateException());
        }
        changes.add(request.change());
        paused |= pausesOnRequest;
    }

    @Override
    public void close() {
        servers.values().forEach(server -> server.stop(0));
    }
}
