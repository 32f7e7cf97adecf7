package io.timecoin.timecli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.stub.JsonRpcStub;
import io.timecoin.stub.JsonRpcStub.Refusal;
import io.timecoin.stub.StubServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Answers JSON-RPC over HTTP with prepared responses, and records the calls. Like a node behind some proxies, it has no
 * WebSocket support.
 */
final class StubNode implements AutoCloseable {
    static final String SECRET = "a secret of the stub node";

    static final String NOT_FOUND = "{\"code\":-5,\"message\":\"unknown\",\"data\":{\"reason\":\"NOT_FOUND\"}}";

    static final String NO_METHOD = "{\"code\":-32601,\"message\":\"no such method\"}";
    static final String SYNCED = "{\"synced\":true}";

    private static final JsonMapper JSON = new JsonMapper();

    private final StubServer server;
    private final Map<String, Function<JsonNode, String>> results = new ConcurrentHashMap<>();
    private final Map<String, String> errors = new ConcurrentHashMap<>();
    private final Map<String, Queue<String>> nextErrors = new ConcurrentHashMap<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private volatile String secret = SECRET;
    private volatile Supplier<String> status = () -> SYNCED;

    StubNode() throws IOException {
        server = new StubServer(this::serve);
        server.route("/status", exchange -> StubServer.respond(exchange, 200, status.get()));
        answer("getrules", "{\"inForce\":1}");
        answer("listtransfers", "{\"transfers\":[],\"complete_from\":0}");
        answer("getrecovery", "{\"completed\":[]}");
        answer("getaddressmempool", "[]");
        answer("getmempoolinfo", "{\"sizefee\":0}");
        answer("getregistration", "{\"awaits_block\":false}");
        answerWith("getaddresssummary", this::summary);
        refuse("getfinalityproof", NOT_FOUND);
        answer("masternodelist", "{\"masternodes\":[]}");
        answer("getblockchaininfo", "{\"pruned\":false}");

        answer("getaddresshistory", "[]");
        answer("listunspent", "[]");

        refuse("getrawtransaction", NOT_FOUND);
    }

    String url() {
        return server.uri().toString();
    }

    /**
     * Prepares a result.
     *
     * @param method a method name, or {@code method[params]} for one specific call
     * @param json the result
     */
    void answer(String method, String json) {
        errors.remove(method);
        results.put(method, _ -> json);
    }

    /**
     * @param json computes the result from the parameters
     */
    void answerWith(String method, Function<JsonNode, String> json) {
        errors.remove(method);
        results.put(method, json);
    }

    /** Sets the response to {@code GET /status}. */
    void status(String json) {
        status(() -> json);
    }

    void status(Supplier<String> json) {
        status = json;
    }

    /** Accepts only this token from now on, as after a restart. */
    void changeSecret(String changed) {
        secret = changed;
    }

    /** Accepts every transaction and reports it in this state. */
    void acceptAs(String state) {
        answer("sendrawtransaction", "\"" + Hash.ZERO + "\"");
        answerWith(
                "gettransaction",
                _ ->
                        "{\"state\":\"%s\",\"hex\":\"%s\"}"
                                .formatted(state, Bincode.encode(submitted().getLast()).toHex()));
    }

    /** The distinct submitted transactions. */
    List<Transaction> submitted() {
        return calls.stream()
                .filter(call -> call.startsWith("sendrawtransaction"))
                .map(call ->
                        Bincode.decodeTransaction(
                                Bytes.fromHex(call.substring(call.indexOf('"') + 1, call.lastIndexOf('"')))))
                .distinct()
                .toList();
    }

    /**
     * Prepares an error.
     *
     * @param method as for {@link #answer(String, String)}
     * @param json the error object
     */
    void refuse(String method, String json) {
        errors.put(method, json);
    }

    /** Adds an error for one call of a method, ahead of its prepared response. */
    void refuseNext(String method, String json) {
        nextErrors.computeIfAbsent(method, _ -> new ConcurrentLinkedQueue<>()).add(json);
    }

    /** Each call as {@code method[params]}, in order. */
    List<String> calls() {
        return calls;
    }

    private void serve(HttpExchange exchange) throws IOException {
        if (("Bearer " + secret).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            JsonRpcStub.serve(exchange, this::call);
        } else {
            StubServer.respond(exchange, 401, "");
        }
    }

    private JsonNode call(String method, JsonNode parameters) throws Refusal, IOException {
        String call = method + parameters;
        calls.add(call);
        String error =
                Optional.ofNullable(nextErrors.get(method))
                        .map(Queue::poll)
                        .orElseGet(() -> errors.getOrDefault(call, errors.getOrDefault(method, "")));
        if (!error.isEmpty()) {
            throw new Refusal(error);
        }
        return prepared(method, parameters);
    }

    private JsonNode prepared(String method, JsonNode parameters) throws IOException {
        String call = method + parameters;
        String prepared = results.containsKey(call) ? call : method;
        JsonNode result = JSON.readTree(Objects.requireNonNull(results.get(prepared), call).apply(parameters));
        if (method.equals("listunspent")) {
            String asked = parameters.path(2).toString();
            ((ArrayNode) result).removeIf(coin -> !asked.contains(coin.path("address").asText()));
            return page(result, parameters);
        }
        return result;
    }

    /** Sums up the coins that {@code listunspent} has for the same addresses. */
    private String summary(JsonNode parameters) {
        JsonNode query = JSON.createArrayNode().add(0).add(Long.MAX_VALUE).add(parameters.path(0));
        ObjectNode summary = JSON.createObjectNode().put("height", 0).put("held_complete", true);
        ArrayNode held = summary.putArray("held");
        Map<String, List<JsonNode>> byAddress;
        try {
            byAddress =
                    prepared("listunspent", query)
                            .valueStream()
                            .collect(Collectors.groupingBy(coin -> coin.path("address").asText()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ArrayNode addresses = summary.putArray("addresses");
        byAddress.forEach((address, coins) -> {
            ObjectNode totals = addresses.addObject().put("address", address);
            putTotal(totals, "confirmed", coins);
            for (String state : List.of("spendable", "collateral", "locked")) {
                putTotal(totals, state, coins.stream().filter(coin -> stateOf(coin).equals(state)).toList());
            }
            coins.stream().filter(coin -> !stateOf(coin).equals("spendable")).forEach(held::add);
        });
        return summary.toString();
    }

    private static String stateOf(JsonNode coin) {
        if (coin.has("spender")) {
            return "locked";
        }
        return coin.has("masternode") ? "collateral" : "spendable";
    }

    private static void putTotal(ObjectNode totals, String name, List<JsonNode> coins) {
        totals.putObject(name)
                .put(
                        "amount",
                        coins.stream()
                                .map(coin -> coin.path("amount").decimalValue())
                                .reduce(BigDecimal.ZERO, BigDecimal::add))
                .put("coins", coins.size());
    }

    /** Applies the order, {@code limit} and {@code after} of {@code listunspent}. */
    private static JsonNode page(JsonNode coins, JsonNode parameters) {
        Optional<OutPoint> after = Optional.ofNullable(parameters.path(4).textValue()).map(OutPoint::parse);
        return JSON.createArrayNode()
                .addAll(
                        coins.valueStream()
                                .filter(coin -> after.isEmpty() || outpoint(coin).compareTo(after.get()) > 0)
                                .sorted(Comparator.comparing(StubNode::outpoint))
                                .limit(parameters.path(3).asInt(Integer.MAX_VALUE))
                                .toList());
    }

    private static OutPoint outpoint(JsonNode coin) {
        return new OutPoint(Hash.fromHex(coin.path("txid").asText()), coin.path("vout").asInt());
    }

    /** A result of {@code listunspent} with coins of 1 TIME. */
    static String coins(String owner, int count) {
        return IntStream.range(0, count)
                .mapToObj(number ->
                        "{\"txid\":\"%064x\",\"vout\":0,\"amount\":1,\"spendable\":true,\"address\":\"%s\"}"
                                .formatted(number, owner))
                .collect(Collectors.joining(",", "[", "]"));
    }

    @Override
    public void close() {
        server.close();
    }
}
