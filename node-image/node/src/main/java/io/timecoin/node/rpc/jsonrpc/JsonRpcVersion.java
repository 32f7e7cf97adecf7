package io.timecoin.node.rpc.jsonrpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.rpc.http.Json;
import java.util.Optional;

/** The two JSON-RPC versions. A response uses the version of its request. */
enum JsonRpcVersion {
    /** Bitcoin Core's dialect: responses have no version field, and always both a result and an error field. */
    V1,
    /** JSON-RPC 2.0 (jsonrpc.org/specification). */
    V2;

    /** Returns the version of a request, or of the first request in a batch; empty if it is unsupported. */
    static Optional<JsonRpcVersion> of(JsonNode request) {
        JsonNode one = request.isArray() ? request.path(0) : request;
        JsonNode named = one.path("jsonrpc");
        if (!one.isObject() || "2.0".equals(named.textValue())) {
            return Optional.of(V2);
        }
        return named.isMissingNode() || named.isNull() || "1.0".equals(named.textValue())
                ? Optional.of(V1)
                : Optional.empty();
    }

    ObjectNode result(JsonNode id, JsonNode result) {
        return switch (this) {
            case V1 -> Json.object().<ObjectNode>set("result", result).putNull("error").set("id", id);
            case V2 -> envelope(id).set("result", result);
        };
    }

    ObjectNode error(JsonNode id, CallException failure) {
        return switch (this) {
            case V1 -> Json.object().putNull("result").<ObjectNode>set("error", failure.toJson()).set("id", id);
            case V2 -> envelope(id).set("error", failure.toJson());
        };
    }

    private static ObjectNode envelope(JsonNode id) {
        return Json.object().put("jsonrpc", "2.0").set("id", id);
    }
}
