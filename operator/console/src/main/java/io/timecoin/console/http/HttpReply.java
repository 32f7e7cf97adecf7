package io.timecoin.console.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.jspecify.annotations.Nullable;

/** The response to an HTTP request, which {@link Exchanges} sends. */
public sealed interface HttpReply {
    record Json(int status, JsonNode body) implements HttpReply {}

    /** A 200 response of any other content type. */
    record Text(String type, String body) implements HttpReply {}

    record Redirect(String location) implements HttpReply {}

    /** Returns a 200 response. */
    static HttpReply of(JsonNode body) {
        return new Json(200, body);
    }

    /** Returns an error response, whose message says what is wrong and what to do. */
    static HttpReply error(int status, @Nullable String message) {
        return new Json(status, JsonNodeFactory.instance.objectNode().put("error", String.valueOf(message)));
    }
}
