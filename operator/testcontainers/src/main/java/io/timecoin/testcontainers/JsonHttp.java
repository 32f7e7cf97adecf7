package io.timecoin.testcontainers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/** Sends JSON with a bearer token. Every failure is a {@link TestnetException}. */
final class JsonHttp {
    /** Longer than the container's own timeouts, whose errors are more informative. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    String get(URI uri, String token) {
        return send(HttpRequest.newBuilder(uri), token);
    }

    JsonNode post(URI uri, String token, Map<String, ?> body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(JSON.valueToTree(body).toString()));
        return parse(send(request, token));
    }

    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new TestnetException("the answer is not JSON: " + text, e);
        }
    }

    private static HttpRequest.Builder authorized(HttpRequest.Builder builder, String token) {
        try {
            return builder.header("Authorization", "Bearer " + token);
        } catch (IllegalArgumentException quotesTheToken) {
            throw new TestnetException("the token has a character that HTTP does not allow, such as a line break");
        }
    }

    private String send(HttpRequest.Builder builder, String token) {
        HttpRequest request = authorized(builder, token).timeout(TIMEOUT).build();
        String what = request.method() + " " + request.uri();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                String reason = parse(response.body()).path("error").asText();
                throw new TestnetException(what + " failed with HTTP " + response.statusCode() + ": " + reason);
            }
            return response.body();
        } catch (IOException e) {
            throw new TestnetException(what + " got no answer: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TestnetException(what + " was interrupted", e);
        }
    }
}
