package io.timecoin.console.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

/** The response to a console request. */
public sealed interface ConsoleResponse {
    /**
     * A JSON response.
     *
     * @param status the HTTP status code
     */
    record Json(int status, JsonNode body) implements ConsoleResponse {}

    /**
     * A redirect.
     *
     * @param location the target path
     */
    record Redirect(String location) implements ConsoleResponse {}

    /** Returns a 200 response. */
    static ConsoleResponse of(JsonNode body) {
        return new Json(200, body);
    }

    /** Returns an error response, whose message says what is wrong and what to do. */
    static ConsoleResponse error(int status, String message) {
        return new Json(status, JsonNodeFactory.instance.objectNode().put("error", message));
    }
}
