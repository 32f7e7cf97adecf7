package io.timecoin.operator.controller.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.timecoin.console.network.ChangeRequest;
import io.timecoin.console.network.NetworkChange;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Represents a request from the console to the operator, stored in the console's ConfigMap. The console can write
 * anything there, so every field is untrusted text.
 *
 * @param id distinguishes this request from the previous one
 * @param action {@code pause}, {@code resume}, {@code promote} or {@code roll-back}
 * @param generation the TimeNetwork's generation when the request was submitted; a change of the spec increments it, so
 *     none is applied twice
 * @param offer see {@link ChangeRequest#offer}; an empty string for none. The status may change while the request
 *     waits, so it is the operator that checks it.
 */
record ConsoleRequest(String id, String action, String generation, String offer) {
    private static final String ID = "id";
    private static final String ACTION = "action";
    private static final String GENERATION = "generation";
    private static final String OFFER = "offer";
    private static final String OUTCOME = "outcome";

    /** The outcome of an executed request; any other outcome is the reason for a rejection. */
    static final String DONE = "done";

    static ConsoleRequest of(ChangeRequest request, long generation) {
        return new ConsoleRequest(
                UUID.randomUUID().toString(),
                request.change().text(),
                Long.toString(generation),
                request.offer().orElse(""));
    }

    /** Returns the pending request, if any. */
    static Optional<ConsoleRequest> pendingIn(ConfigMap requests) {
        Map<String, String> data = requests.getData();
        return data.containsKey(ACTION) && !data.containsKey(OUTCOME)
                ? Optional.of(
                        new ConsoleRequest(
                                data.getOrDefault(ID, ""),
                                data.getOrDefault(ACTION, ""),
                                data.getOrDefault(GENERATION, ""),
                                data.getOrDefault(OFFER, "")))
                : Optional.empty();
    }

    /** Returns the requested change; empty for an unknown action. */
    Optional<ChangeRequest> change() {
        return NetworkChange.of(action)
                .map(change -> new ChangeRequest(change, Optional.of(offer).filter(text -> !text.isEmpty())));
    }

    /** Returns the merge patch that submits this request, replacing the previous one. */
    String submitPatch() {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("data")
                .put(ID, id)
                .put(ACTION, action)
                .put(GENERATION, generation)
                .put(OFFER, offer)
                .putNull(OUTCOME);
        return patch.toString();
    }

    /** Returns the merge patch that completes the pending request; it conflicts if the ConfigMap has changed. */
    static String completionPatch(ConfigMap requests, String outcome) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("resourceVersion", requests.getMetadata().getResourceVersion());
        patch.putObject("data").put(OUTCOME, outcome);
        return patch.toString();
    }

    /** Returns the outcome; empty while the request is pending. */
    Optional<String> outcomeIn(ConfigMap requests) {
        return id.equals(requests.getData().get(ID))
                ? Optional.ofNullable(requests.getData().get(OUTCOME))
                : Optional.of("another request has replaced this one: check the rollout, and ask again");
    }
}
