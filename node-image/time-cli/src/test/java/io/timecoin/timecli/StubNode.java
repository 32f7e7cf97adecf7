package io.timecoin.timecli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Answers JSON-RPC over plain requests with what a test has prepared, and keeps what it was asked. It has no WebSockets, like
 * a node behind some proxies.
 */
final class StubNode implements AutoCloseable {
    static final String SECRET = "a secret of the stub node";

    static final String NOT_FOUND =
            "{\"code\":-5,\"message\":\"unknown\",\"data\":{\"reason\":\"NOT_FOUND\"}}";

    static final String SYNCED = "{\"synced\":true}";

    private static final JsonMapper JSON = new JsonMapper();

    private final HttpServer server;
    private final Map<String, Function<JsonNode, String>> results = new ConcurrentHashMap<>();
    private final Map<String, String> errors = new ConcurrentHashMap<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private volatile Supplier<String> status = () -> SYNCED;

    StubNode() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        // As a node of 1.0.0 does, until a test prepares an answer.
        for (String method : List.of("getrules", "listtransfers", "getmasternode", "getrecovery")) {
            refuse(method, "{\"code\":-32601,\"message\":\"no such method\"}");
        }
        refuse("getfinalityproof", NOT_FOUND);
        answer("masternodelist", "{\"masternodes\":[]}");
        answer("getblockchaininfo", "{\"pruned\":false}");
        answer("getaddresshistory", "[]");
        answer("listunspent", "[]");
        server.createContext("/status", this::answerStatus);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /**
     * @param method alone, or as {@code method[params]} for one call of it
     * @param json of the result
     */
    void answer(String method, String json) {
        errors.remove(method);
        results.put(method, _ -> json);
    }

    /** @param json makes the result of the parameters */
    void answerWith(String method, Function<JsonNode, String> json) {
        errors.remove(method);
        results.put(method, json);
    }

    /** From now on {@code GET /status} answers with this JSON. */
    void status(String json) {
        status(() -> json);
    }

    void status(Supplier<String> json) {
        status = json;
    }

    private void answerStatus(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = status.get().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** From now on every transaction is accepted and has this state. */
    void acceptAs(String state) {
        answer("sendrawtransaction", "\"" + Hash.ZERO + "\"");
        answerWith(
                "gettransaction",
                _ ->
                        "{\"state\":\"%s\",\"hex\":\"%s\"}"
                                .formatted(state, Bincode.encode(submitted().getLast()).toHex()));
    }

    /** Each transaction that was submitted, once. */
    List<Transaction> submitted() {
        return calls.stream()
                .filter(call -> call.startsWith("sendrawtransaction"))
                .map(call ->
                        Bincode.decodeTransaction(
                                Bytes.fromHex(
                                        call.substring(
                                                call.indexOf('"') + 1, call.lastIndexOf('"')))))
                .distinct()
                .toList();
    }

    /**
     * @param method as for {@link #answer(String, String)}
     * @param json of the error
     */
    void refuse(String method, String json) {
        errors.put(method, json);
    }

    /** Each call as {@code method[params]}, in order. */
    List<String> calls() {
        return calls;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode request = JSON.readTree(exchange.getRequestBody());
            String header = exchange.getRequestHeaders().getFirst("Authorization");
            if (!("Bearer " + SECRET).equals(header)) {
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            String method = request.path("method").textValue();
            String call = method + request.path("params");
            calls.add(call);
            ObjectNode answer = JSON.createObjectNode().put("jsonrpc", "2.0").put("id", 1);
            String error = errors.getOrDefault(call, errors.getOrDefault(method, ""));
            if (!error.isEmpty()) {
                answer.set("error", JSON.readTree(error));
            } else {
                String prepared = results.containsKey(call) ? call : method;
                answer.set(
                        "result",
                        JSON.readTree(
                                Objects.requireNonNull(results.get(prepared), call)
                                        .apply(request.path("params"))));
                if (method.equals("listunspent")) {
                    String asked = request.at("/params/2").toString();
                    ((ArrayNode) answer.path("result"))
                            .removeIf(coin -> !asked.contains(coin.path("address").asText()));
                }
            }
            byte[] body = answer.toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
