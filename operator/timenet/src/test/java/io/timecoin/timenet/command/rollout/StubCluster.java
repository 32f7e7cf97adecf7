package io.timecoin.timenet.command.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.HoldStatus;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.status.Kstatus;
import io.timecoin.timenet.platform.TestNetworks;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An API server that allows what one Role does. Its network {@code testnet} holds each rollout at the canary, unless
 * the image is bad.
 */
final class StubCluster implements HttpHandler {
    static final String STABLE_IMAGE = "time-node:1.0.0";
    static final String GOOD_IMAGE = "time-node:1.0.1";
    static final String BAD_IMAGE = "time-node:1.0.2";

    /** How far the rollout is, with the reason of its condition {@code RolloutComplete}. */
    enum State {
        COMPLETE(RolloutStep.COMPLETE, "AsExpected"),
        HELD(RolloutStep.UPGRADING, "AwaitingPromotion"),
        ROLLED_BACK(RolloutStep.ROLLED_BACK, "RolledBack");

        private final RolloutStep step;
        private final String reason;

        State(RolloutStep step, String reason) {
            this.step = step;
            this.reason = reason;
        }
    }

    private static final String DISCOVERY = "/apis/time-coin.io/v1alpha1";
    private static final String KINDS =
            """
            {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "time-coin.io/v1alpha1",
             "resources": [{"name": "timenetworks", "kind": "TimeNetwork", "namespaced": true, "verbs": ["get"]}]}
            """;
    private static final Pattern PATH =
            Pattern.compile(
                    "/(?:api|apis/(?<group>[^/]+))/[^/]+/namespaces/(?<namespace>[^/]+)/(?<resource>[^/]+)(?:/(?<name>.+))?");

    private final JsonNode role;
    private final Set<String> used = new TreeSet<>();
    private String image = STABLE_IMAGE;
    private State state = State.COMPLETE;

    StubCluster(JsonNode role) {
        this.role = role;
    }

    synchronized State state() {
        return state;
    }

    /** The image in the spec. */
    synchronized String image() {
        return image;
    }

    /** The permissions that were asked for, each as a verb and a resource. */
    synchronized Set<String> used() {
        return Set.copyOf(used);
    }

    @Override
    public synchronized void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        Matcher request = PATH.matcher(path);
        if (path.equals(DISCOVERY)) {
            send(exchange, 200, KINDS);
        } else if (request.matches() && authorize(verb(exchange, request), request)) {
            patch(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            String network =
                    request.group("resource").equals("timenetworks")
                            ? TimeNetworkCodec.toTree(network()).toString()
                            : "";
            send(exchange, 200, request.group("name") == null ? "{\"items\": [" + network + "]}" : network);
        } else {
            send(
                    exchange,
                    403,
                    "{\"kind\": \"Status\", \"apiVersion\": \"v1\", \"code\": 403, \"message\": \""
                            + path
                            + " is forbidden\"}");
        }
    }

    private static String verb(HttpExchange exchange, Matcher request) {
        return switch (exchange.getRequestMethod()) {
            case "GET" -> request.group("name") == null ? "list" : "get";
            case "PATCH" -> "patch";
            default -> exchange.getRequestMethod();
        };
    }

    private boolean authorize(String verb, Matcher request) {
        used.add(verb + " " + request.group("resource"));
        String group = request.group("group") == null ? "" : request.group("group");
        return role.at("/metadata/namespace").asText().equals(request.group("namespace"))
                && role.path("rules")
                        .valueStream()
                        .anyMatch(rule ->
                                has(rule, "verbs", verb)
                                        && has(rule, "apiGroups", group)
                                        && has(rule, "resources", request.group("resource"))
                                        && (!rule.has("resourceNames")
                                                || has(rule, "resourceNames", request.group("name"))));
    }

    private static boolean has(JsonNode rule, String field, String value) {
        return rule.path(field).valueStream().anyMatch(entry -> entry.asText().equals(value));
    }

    private void patch(String body) {
        if (body.contains(Promotions.ANNOTATION)) {
            state = State.COMPLETE;
        } else if (body.contains(AbortAnnotation.ANNOTATION) || body.contains(BAD_IMAGE)) {
            state = State.ROLLED_BACK;
        } else if (body.contains(GOOD_IMAGE)) {
            state = State.HELD;
        }
        image = Stream.of(STABLE_IMAGE, GOOD_IMAGE, BAD_IMAGE).filter(body::contains).findFirst().orElse(image);
    }

    private TimeNetwork network() {
        String stable = state == State.COMPLETE ? image : STABLE_IMAGE;
        String revision = Revision.of(TestNetworks.withImage(stable).getSpec()).id();
        TimeNetworkStatus status =
                TimeNetworkStatus.builder()
                        .observedGeneration(1L)
                        .phase(state == State.HELD ? Phase.ROLLING_OUT : Phase.RUNNING)
                        .image(stable)
                        .stable(new StableRevision(revision, stable, Map.of()))
                        .rollout(
                                RolloutStatus.builder("new", image, state.step, Instant.EPOCH)
                                        .hold(
                                                state == State.HELD
                                                        ? new HoldStatus(Instant.EPOCH, Instant.EPOCH, null)
                                                        : null)
                                        .build())
                        .conditions(
                                List.of(
                                        condition("Ready", true, "AsExpected"),
                                        condition("HandshakesHealthy", true, "AsExpected"),
                                        condition("RolloutComplete", state == State.COMPLETE, state.reason)))
                        .build();
        TimeNetwork network = TestNetworks.withImage(image);
        network.getMetadata().setGeneration(1L);
        network.setStatus(Kstatus.addTo(status, status, Instant.EPOCH));
        return network;
    }

    private static Condition condition(String type, boolean isTrue, String reason) {
        return new ConditionBuilder()
                .withType(type)
                .withStatus(isTrue ? "True" : "False")
                .withReason(reason)
                .withMessage("about " + type)
                .withObservedGeneration(1L)
                .build();
    }

    static void send(HttpExchange exchange, int code, String json) throws IOException {
        try (exchange) {
            byte[] body = json.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(code, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
