package io.timecoin.node.rpc.jsonrpc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.rpc.http.Json;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Dispatches JSON-RPC 2.0 requests (jsonrpc.org/specification; sections are cited as §) and the 1.0-style requests of
 * Bitcoin Core clients.
 */
public final class JsonRpc {
    /** Maximum calls per batch: enough for a page of blocks, and well within the response timeout. */
    static final int MAX_BATCH = 100;

    private final Map<String, Method> methods = new LinkedHashMap<>();

    public JsonRpc(List<Method> methods) {
        methods.forEach(method -> this.methods.put(method.name(), method));
    }

    /**
     * Returns the response to a request or a batch; empty if it contains only notifications.
     *
     * @param budget the client's rate limit; a request that exceeds it is rejected as a whole
     */
    public Optional<JsonNode> answer(String text, CallBudget budget, Invoker invoker) throws InterruptedException {
        JsonNode request;
        try {
            request = Json.parse(text);
        } catch (JsonProcessingException e) {
            return Optional.of(failure(JsonRpcVersion.V2, NullNode.instance, ErrorCode.PARSE_ERROR, reason(e)));
        }
        if (request.isMissingNode()) {
            return Optional.of(
                    failure(
                            JsonRpcVersion.V2,
                            NullNode.instance,
                            ErrorCode.PARSE_ERROR,
                            "the body is empty: send a JSON-RPC 2.0 request"));
        }
        JsonRpcVersion version = JsonRpcVersion.of(request).orElse(JsonRpcVersion.V2);
        if (!budget.take(request.isArray() ? Math.min(request.size(), MAX_BATCH) : 1)) {
            return Optional.of(
                    failure(
                            version,
                            idOf(request),
                            ErrorCode.LIMIT_EXCEEDED,
                            "too many calls from this client: wait and try again"));
        }
        return request.isArray()
                ? batch(version, request, invoker)
                : begin(request, invoker).await().map(JsonNode.class::cast);
    }

    /**
     * Returns the HTTP status for a response. A failed version 1 call gets an error status, as in Bitcoin Core; every
     * other response gets 200.
     */
    public static int httpStatus(JsonNode answer) {
        boolean failed = answer.has("error") && !answer.has("jsonrpc") && !answer.path("error").isNull();
        if (!failed) {
            return 200;
        }
        int code = answer.at("/error/code").intValue();
        if (code == ErrorCode.INVALID_REQUEST.code()) {
            return 400;
        }
        return code == ErrorCode.METHOD_NOT_FOUND.code() ? 404 : 500;
    }

    /** Handles a batch (§6). */
    private Optional<JsonNode> batch(JsonRpcVersion version, JsonNode requests, Invoker invoker)
            throws InterruptedException {
        if (requests.isEmpty() || requests.size() > MAX_BATCH) {
            return Optional.of(
                    failure(
                            version,
                            NullNode.instance,
                            ErrorCode.INVALID_REQUEST,
                            "a batch holds 1 to " + MAX_BATCH + " calls, not " + requests.size()));
        }
        ArrayNode answers = Json.array();
        List<PendingResponse> begun = new ArrayList<>();
        for (JsonNode request : requests) {
            if (!isPipelined(request)) {
                finish(begun, answers);
            }
            begun.add(begin(request, invoker));
        }
        finish(begun, answers);
        return answers.isEmpty() ? Optional.empty() : Optional.of(answers);
    }

    private boolean isPipelined(JsonNode request) {
        Method method = methods.get(request.path("method").asText());
        try {
            return method != null
                    && method.body() instanceof Method.Pipelined pipelined
                    && !pipelined.awaitsEarlier(parameters(method, request));
        } catch (CallException invalid) {
            // The call itself reports this.
            return false;
        }
    }

    private static Parameters parameters(Method method, JsonNode request) throws CallException {
        return Parameters.of(method, Optional.ofNullable(request.get("params")));
    }

    /** Awaits the last call first: results complete in order, so the thread is woken only once. */
    private static void finish(List<PendingResponse> begun, ArrayNode answers) throws InterruptedException {
        Deque<ObjectNode> finished = new ArrayDeque<>();
        for (PendingResponse answer : begun.reversed()) {
            answer.await().ifPresent(finished::addFirst);
        }
        answers.addAll(finished);
        begun.clear();
    }

    /** The pending response to a started request; empty for a notification. */
    private interface PendingResponse {
        Optional<ObjectNode> await() throws InterruptedException;
    }

    private PendingResponse begin(JsonNode request, Invoker invoker) throws InterruptedException {
        JsonRpcVersion version = JsonRpcVersion.of(request).orElse(JsonRpcVersion.V2);
        JsonNode id = idOf(request);
        Optional<String> fault = fault(request);
        if (fault.isPresent()) {
            return () -> Optional.of(failure(version, id, ErrorCode.INVALID_REQUEST, fault.get()));
        }
        Method.Result result = call(request, invoker);
        // §4.1: a request without an ID gets no response, even on error, except in version 1.
        boolean isWanted = request.has("id") || version == JsonRpcVersion.V1;
        return () -> {
            ObjectNode answer = await(version, id, result);
            return isWanted ? Optional.of(answer) : Optional.empty();
        };
    }

    private Method.Result call(JsonNode request, Invoker invoker) throws InterruptedException {
        try {
            Method method = find(request.path("method").textValue());
            return invoker.invoke(method, parameters(method, request));
        } catch (CallException e) {
            return () -> {
                throw e;
            };
        }
    }

    private static ObjectNode await(JsonRpcVersion version, JsonNode id, Method.Result result)
            throws InterruptedException {
        try {
            return version.result(id, result.await());
        } catch (CallException e) {
            return version.error(id, e);
        }
    }

    private Method find(String name) throws CallException {
        Method method = methods.get(name);
        if (method == null) {
            throw new CallException(
                    ErrorCode.METHOD_NOT_FOUND,
                    "no method " + name + ": there are " + String.join(", ", methods.keySet()));
        }
        return method;
    }

    /** Returns why a value is not a valid request object (§4). */
    private static Optional<String> fault(JsonNode request) {
        if (!request.isObject()) {
            return Optional.of("a request must be a JSON object");
        }
        if (JsonRpcVersion.of(request).isEmpty()) {
            return Optional.of("\"jsonrpc\" must be \"2.0\", \"1.0\" or omitted");
        }
        if (!request.path("method").isTextual()) {
            return Optional.of("\"method\" must be the name of a method");
        }
        if (request.has("id") && !isId(request.path("id"))) {
            return Optional.of("\"id\" must be a string, a number or null");
        }
        return Optional.empty();
    }

    private static boolean isId(JsonNode value) {
        return value.isTextual() || value.isNumber() || value.isNull();
    }

    /** Returns the ID for the response: JSON null if the request's ID is missing or invalid (§5). */
    private static JsonNode idOf(JsonNode request) {
        JsonNode id = request.path("id");
        return isId(id) ? id : NullNode.instance;
    }

    /** Describes a parse error. One that violates a parser limit, such as nesting, has no location. */
    private static String reason(JsonProcessingException failure) {
        String where =
                Optional.ofNullable(failure.getLocation())
                        .map(at -> ", at line " + at.getLineNr() + " column " + at.getColumnNr())
                        .orElse("");
        return "not JSON" + where + ": " + failure.getOriginalMessage();
    }

    private static ObjectNode failure(JsonRpcVersion version, JsonNode id, ErrorCode code, String message) {
        return version.error(id, new CallException(code, message));
    }

    /** Intercepts method calls, and may reject a call or replace its result. */
    @FunctionalInterface
    public interface Invoker {
        Method.Result invoke(Method method, Parameters parameters) throws CallException, InterruptedException;
    }

    /** The remaining rate limit of one client. */
    @FunctionalInterface
    public interface CallBudget {
        /** Deducts the calls; returns false, deducting nothing, if too few remain. */
        boolean take(int calls);
    }
}
