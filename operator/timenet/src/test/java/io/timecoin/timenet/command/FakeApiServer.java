package io.timecoin.timenet.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpExchange;
import io.fabric8.zjsonpatch.JsonPatch;
import io.fabric8.zjsonpatch.JsonPatchException;
import io.timecoin.stub.StubServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An API server on loopback that stores namespaced objects, with their generations and resource versions. */
final class FakeApiServer implements AutoCloseable {
    private static final ObjectMapper YAML = new YAMLMapper();
    private static final Pattern PATH =
            Pattern.compile("/(?:api|apis/[^/]+)/[^/]+(?:/namespaces/([^/]+))?/([^/]+)(?:/([^/]+))?");
    private static final Pattern SELECTOR = Pattern.compile("labelSelector=([^=&]+)(?:=([^&]+))?");
    private static final Map<String, String> FIXED =
            Map.of(
                    "/version",
                    "{major: '1', minor: '35', gitVersion: v1.35.0}",
                    "/apis/time-coin.io/v1alpha1",
                    "{kind: APIResourceList, apiVersion: v1, resources: [{name: timenetworks, kind: TimeNetwork, namespaced: true}]}");

    private record Reply(int code, JsonNode body) {
        static Reply failure(int code) {
            return new Reply(code, parse("{kind: Status, apiVersion: v1, message: refused, code: %d}".formatted(code)));
        }
    }

    /** By {@code NAMESPACE/RESOURCE/NAME}. */
    private final Map<String, ObjectNode> objects = new TreeMap<>();

    private final List<String> requests = new ArrayList<>();
    private final StubServer server = new StubServer(this::serve);
    private Consumer<String> beforeRequest = _ -> {};
    private List<String> refusedVerbs = List.of();
    private long version;

    FakeApiServer() throws IOException {}

    URI uri() {
        return server.uri();
    }

    static ObjectNode parse(String yaml) {
        try {
            return (ObjectNode) YAML.readTree(yaml);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stores an object as {@code NAMESPACE/RESOURCE/NAME}, like a client's update. */
    synchronized ObjectNode put(String key, JsonNode content) {
        ObjectNode object = content.deepCopy();
        Optional<ObjectNode> old = find(key);
        int generation = old.map(known -> known.at("/metadata/generation").asInt()).orElse(0);
        boolean isSameSpec = old.filter(known -> known.path("spec").equals(object.path("spec"))).isPresent();
        object.withObject("/metadata")
                .put("namespace", key.substring(0, key.indexOf('/')))
                .put("name", key.substring(key.lastIndexOf('/') + 1))
                .put("uid", "uid")
                .put("generation", isSameSpec ? generation : generation + 1)
                .put("resourceVersion", Long.toString(++version));
        objects.put(key, object);
        return object;
    }

    synchronized Optional<ObjectNode> find(String key) {
        return Optional.ofNullable(objects.get(key)).map(ObjectNode::deepCopy);
    }

    synchronized void edit(String key, Consumer<ObjectNode> edit) {
        ObjectNode object = find(key).orElseThrow();
        edit.accept(object);
        put(key, object);
    }

    synchronized void remove(String key) {
        objects.remove(key);
    }

    /** Returns a copy in the order of the keys, so that two snapshots of the same objects read alike. */
    synchronized Map<String, ObjectNode> objects() {
        return new TreeMap<>(objects);
    }

    /** Returns and forgets the requests so far, each as its method and path. */
    synchronized List<String> takeRequests() {
        List<String> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    /** Lets another client act just before each request, which is given as its method and path. */
    synchronized void beforeEachRequest(Consumer<String> other) {
        beforeRequest = other;
    }

    /** Makes access reviews deny these verbs. */
    synchronized void deny(String... verbs) {
        refusedVerbs = List.of(verbs);
    }

    private synchronized void serve(HttpExchange exchange) throws IOException {
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        requests.add(request);
        beforeRequest.accept(request);
        Reply reply = answer(exchange, YAML.readTree(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
        StubServer.respond(exchange, reply.code(), reply.body().toString());
    }

    private Reply answer(HttpExchange exchange, JsonNode body) {
        String path = exchange.getRequestURI().getPath();
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) {
            return FIXED.containsKey(path) ? new Reply(200, parse(FIXED.get(path))) : Reply.failure(404);
        }
        if (body instanceof ObjectNode review && parts.group(2).equals("selfsubjectaccessreviews")) {
            review.putObject("status")
                    .put("allowed", !refusedVerbs.contains(body.at("/spec/resourceAttributes/verb").asText()));
            return new Reply(201, review);
        }
        if (parts.group(2).equals("namespaces")) {
            return new Reply(200, parse("{apiVersion: v1, kind: Namespace}"));
        }
        String collection = Objects.requireNonNullElse(parts.group(1), "[^/]+") + "/" + parts.group(2) + "/";
        if (exchange.getRequestMethod().equals("POST")) {
            return new Reply(201, put(collection + body.at("/metadata/name").asText(), body));
        }
        return parts.group(3) == null
                ? onAll(exchange, collection)
                : onOne(exchange, collection + parts.group(3), body);
    }

    private Reply onAll(HttpExchange exchange, String collection) {
        Matcher selector = SELECTOR.matcher(String.valueOf(exchange.getRequestURI().getQuery()));
        boolean selects = selector.find();
        ObjectNode list = parse("{items: []}");
        for (String key : List.copyOf(objects.keySet())) {
            JsonNode labels = find(key).orElseThrow().at("/metadata/labels");
            if (key.matches(collection + ".*")
                    && (!selects
                            || (labels.has(selector.group(1))
                                    && (selector.group(2) == null
                                            || labels.path(selector.group(1)).asText().equals(selector.group(2)))))) {
                list.withArray("items")
                        .add(exchange.getRequestMethod().equals("DELETE") ? objects.remove(key) : objects.get(key));
            }
        }
        return new Reply(200, list);
    }

    private Reply onOne(HttpExchange exchange, String key, JsonNode body) {
        String type = String.valueOf(exchange.getRequestHeaders().getFirst("Content-Type"));
        Optional<ObjectNode> known = find(key).or(() -> Optional.of(parse("{}")).filter(_ -> type.contains("apply")));
        if (known.isEmpty()) {
            return Reply.failure(404);
        }
        return switch (exchange.getRequestMethod()) {
            case "GET" -> new Reply(200, known.get());
            case "DELETE" -> new Reply(200, Objects.requireNonNull(objects.remove(key)));
            default -> {
                String current = known.get().at("/metadata/resourceVersion").asText();
                JsonNode patched;
                try {
                    patched = body.isArray() ? JsonPatch.apply(body, known.get()) : merge(known.get(), body);
                } catch (JsonPatchException doesNotApply) {
                    yield Reply.failure(422);
                }
                boolean isDryRun = String.valueOf(exchange.getRequestURI().getQuery()).contains("dryRun=All");
                yield patched.at("/metadata/resourceVersion").asText(current).equals(current)
                        ? new Reply(200, isDryRun ? patched : put(key, patched))
                        : Reply.failure(409);
            }
        };
    }

    private static JsonNode merge(JsonNode known, JsonNode patch) {
        if (known instanceof ObjectNode object && patch.isObject()) {
            patch.forEachEntry((name, value) -> object.set(name, merge(object.path(name), value)));
            return object;
        }
        return patch;
    }

    @Override
    public void close() {
        server.close();
    }
}
