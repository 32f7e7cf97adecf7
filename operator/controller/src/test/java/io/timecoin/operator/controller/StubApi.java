package io.timecoin.operator.controller;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.observe.VersionCache;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Stands in for the API server where a test needs refusals. It serves the objects that it was given, and records writes
 * as "METHOD plural/name body". Only a server-side apply changes an object, and lists ignore selectors.
 */
public final class StubApi implements AutoCloseable {
    /** The explanation of every refusal. */
    public static final String REFUSAL = "a policy forbids it";

    private final Map<String, String> objects = new ConcurrentHashMap<>();
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private final KubernetesClient client;
    private volatile String refused = "";
    private volatile int refusalCode;
    private volatile UnaryOperator<String> webhook = UnaryOperator.identity();

    public StubApi() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
        Config config =
                new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .withNamespace("chain")
                        // On a busy machine, the first request outlasts the default.
                        .withRequestTimeout(120_000)
                        .withRequestRetryBackoffLimit(0)
                        .build();
        client = TestClients.builder(config).build();
    }

    /** Returns an applier for the network testnet with the UID 1f1e2d3c, and these fields in its spec. */
    public Applier applier(String fields) {
        TimeNetwork network =
                TimeNetworkCodec.parse(
                        """
                        apiVersion: time-coin.io/v1alpha1
                        kind: TimeNetwork
                        metadata: {name: testnet, namespace: chain, uid: 1f1e2d3c}
                        spec:
                          image: time-node:1.0.0
                          chain: {network: Testnet}
                          masternodes: [{name: gold, tier: Gold, replicas: 4}]
                          %s
                        """
                                .formatted(fields));
        return new Applier(client, network, new VersionCache<>());
    }

    /** Serves an object that is given in YAML, and returns it. */
    public <T extends HasMetadata> T add(Class<T> kind, String yaml) {
        T object = KUBERNETES.unmarshal(yaml, kind);
        objects.put(object.getPlural() + "/" + object.getMetadata().getName(), KUBERNETES.asJson(object));
        return object;
    }

    /** Answers the writes that match this pattern, and no others, with a status code. */
    public void refuse(String pattern, int code) {
        refusalCode = code;
        refused = pattern;
    }

    public void refuseNothing() {
        refused = "";
    }

    /** Rewrites the JSON of applied objects, as a mutating webhook does. */
    public void mutate(UnaryOperator<String> json) {
        webhook = json;
    }

    /** Returns the writes that begin with this text, including refused ones. */
    public List<String> writes(String start) {
        return writes.stream().filter(write -> write.startsWith(start)).toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            String key = exchange.getRequestURI().getPath().replaceFirst(".*/namespaces/chain/", "");
            if (method.equals("GET")) {
                read(exchange, key);
                return;
            }
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            String write = String.join(" ", method, key, body);
            writes.add(write);
            if (write.matches(refused)) {
                fail(exchange, refusalCode, REFUSAL);
                return;
            }
            if (exchange.getRequestURI().toString().contains("fieldManager")) {
                objects.put(key, webhook.apply(body));
            }
            answer(exchange, 200, objects.getOrDefault(key, body));
        }
    }

    private void read(HttpExchange exchange, String key) throws IOException {
        String object = objects.get(key);
        if (object != null) {
            answer(exchange, 200, object);
        } else if (key.contains("/")) {
            fail(exchange, 404, "not found");
        } else {
            String list =
                    objects.entrySet().stream()
                            .filter(entry -> entry.getKey().startsWith(key + "/"))
                            .map(Map.Entry::getValue)
                            .collect(Collectors.joining(",", "{\"items\": [", "]}"));
            answer(exchange, 200, list);
        }
    }

    private static void fail(HttpExchange exchange, int code, String message) throws IOException {
        answer(
                exchange,
                code,
                KUBERNETES.asJson(Map.of("apiVersion", "v1", "kind", "Status", "code", code, "message", message)));
    }

    private static void answer(HttpExchange exchange, int code, String json) throws IOException {
        byte[] body = json.getBytes(UTF_8);
        exchange.sendResponseHeaders(code, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        client.close();
        server.stop(0);
    }
}
