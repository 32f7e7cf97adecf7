package io.timecoin.stub;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;

/** Serves JSON-RPC requests from a function, so that a fake node only has to implement its methods. */
public final class JsonRpcStub {
    private static final JsonMapper JSON = new JsonMapper();

    private JsonRpcStub() {}

    /** The methods of a fake node. */
    @FunctionalInterface
    public interface Methods {
        JsonNode call(String method, JsonNode parameters) throws Refusal, IOException;
    }

    /** Makes a call fail with a JSON-RPC error. */
    public static final class Refusal extends Exception {
        private static final long serialVersionUID = 1L;

        private final String error;

        /** Refuses with this error object, given as JSON. */
        public Refusal(String error) {
            this.error = error;
        }

        /** Refuses with a reason, such as {@code BUSY}. */
        public static Refusal of(String reason, String message) {
            ObjectNode error = JSON.createObjectNode().put("code", -1).put("message", message);
            error.putObject("data").put("reason", reason);
            return new Refusal(error.toString());
        }
    }

    /** Answers one request. */
    public static void serve(HttpExchange exchange, Methods methods) throws IOException {
        try (exchange) {
            JsonNode request = JSON.readTree(exchange.getRequestBody());
            ObjectNode response = JSON.createObjectNode().put("jsonrpc", "2.0").put("id", 1);
            try {
                response.set("result", methods.call(request.path("method").asText(), request.path("params")));
            } catch (Refusal e) {
                response.set("error", JSON.readTree(e.error));
            }
            StubServer.respond(exchange, 200, response.toString());
        }
    }
}
