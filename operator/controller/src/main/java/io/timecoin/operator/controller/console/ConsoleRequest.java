package io.timecoin.operator.controller.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.timecoin.console.network.NetworkChange;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a console asks of the operator, as entries of the console's ConfigMap. The console may write anything there, so every
 * field is untrusted text.
 *
 * @param id tells this request from the previous one
 * @param action {@code pause}, {@code resume}, {@code promote} or {@code roll-back}
 * @param generation of the TimeNetwork when it was asked; carrying a request out changes that, so none is carried out twice
 */
record ConsoleRequest(String id, String action, String generation) {
    private static final String ID = "id";
    private static final String ACTION = "action";
    private static final String GENERATION = "generation";
    private static final String OUTCOME = "outcome";

    /** The outcome of a request that was carried out; any other is the reason for a refusal. */
    static final String DONE = "done";

    static ConsoleRequest of(NetworkChange change, long generation) {
        return new ConsoleRequest(
                UUID.randomUUID().toString(), action(change), Long.toString(generation));
    }

    /** The request that waits for the operator, if any. */
    static Optional<ConsoleRequest> pendingIn(ConfigMap requests) {
        Map<String, String> data = requests.getData();
        return data.containsKey(ACTION) && !data.containsKey(OUTCOME)
                ? Optional.of(
                        new ConsoleRequest(
                                data.getOrDefault(ID, ""),
                                data.getOrDefault(ACTION, ""),
                                data.getOrDefault(GENERATION, "")))
                : Optional.empty();
    }

    /** The change that it names, if it is one. */
    Optional<NetworkChange> change() {
        return Arrays.stream(NetworkChange.values())
                .filter(change -> action(change).equals(action))
                .findFirst();
    }

    /** The merge patch that submits it, in place of the previous request. */
    String submission() {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("data")
                .put(ID, id)
                .put(ACTION, action)
                .put(GENERATION, generation)
                .putNull(OUTCOME);
        return patch.toString();
    }

    /** The merge patch that ends the pending request; it conflicts if the ConfigMap has changed since it was read. */
    static String ending(ConfigMap requests, String outcome) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", requests.getMetadata().getResourceVersion());
        patch.putObject("data").put(OUTCOME, outcome);
        return patch.toString();
    }

    /** How it has ended; empty while it is pending. */
    Optional<String> outcomeIn(ConfigMap requests) {
        return id.equals(requests.getData().get(ID))
                ? Optional.ofNullable(requests.getData().get(OUTCOME))
                : Optional.of(
                        "another request has replaced this one: check the rollout, and ask again");
    }

    private static String action(NetworkChange change) {
        return switch (change) {
            case PAUSE -> "pause";
            case GO_ON -> "resume";
            case PROMOTE -> "promote";
            case ROLL_BACK -> "roll-back";
        };
    }
}
