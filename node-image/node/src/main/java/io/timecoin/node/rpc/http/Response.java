package io.timecoin.node.rpc.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An HTTP response.
 *
 * @param contentType empty for a response without a body
 * @param headers additional to those that every response has
 */
public record Response(int status, String contentType, Payload body, Map<String, String> headers) {
    private static final String JSON = "application/json";

    public Response {
        headers = Map.copyOf(headers);
    }

    /** Creates a response with a text body. */
    public Response(int status, String contentType, String body, Map<String, String> headers) {
        this(status, contentType, Payload.of(body), headers);
    }

    /** Returns a response with a JSON body. */
    public static Response json(int status, JsonNode body) {
        return new Response(status, JSON, Payload.of(body).asLine(), Map.of());
    }

    /** Returns a 204 response. */
    public static Response noContent() {
        return new Response(204, "", "", Map.of());
    }

    /** Returns a JSON error response; the message should say what is wrong and how to fix it. */
    public static Response error(int status, String message) {
        return json(status, Json.object().put("error", message));
    }

    /** Returns a 503 response that asks the client to retry. */
    static Response busy(String why) {
        return error(503, why + ": try again").with("Retry-After", "1");
    }

    /** Returns an error response that also lists the valid alternatives. */
    static Response error(int status, String message, List<String> available) {
        var body = Json.object().put("error", message);
        available.forEach(body.putArray("available")::add);
        return json(status, body);
    }

    /** Returns a copy that tells caches of one more request header on which it depends (RFC 9110, section 12.5.5). */
    public Response varyingWith(String requestHeader) {
        String earlier = headers.get("Vary");
        return with("Vary", earlier == null ? requestHeader : earlier + ", " + requestHeader);
    }

    /** Returns a copy with one more header. */
    public Response with(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new Response(status, contentType, body, more);
    }
}
