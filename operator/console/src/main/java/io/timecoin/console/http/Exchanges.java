package io.timecoin.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/** Reads requests and sends replies for the JDK HTTP servers: the console and the testnet's control API. */
public final class Exchanges {
    /** The size in bytes below which compression costs more than it saves. */
    private static final int MIN_GZIP_BYTES = 1_024;

    private Exchanges() {}

    /** Writes the body of a reply. */
    @FunctionalInterface
    public interface BodyWriter {
        void write(OutputStream out, byte[] body) throws IOException;
    }

    /** Returns a request header; an empty string if it is absent. */
    static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    public static boolean hasBearerToken(HttpExchange exchange, String token) {
        return hasSecret(exchange, "Authorization", "Bearer " + token);
    }

    /** Compares a request header with a secret, in constant time. */
    static boolean hasSecret(HttpExchange exchange, String name, String secret) {
        String given = header(exchange, name);
        return !given.isEmpty() && MessageDigest.isEqual(given.getBytes(UTF_8), secret.getBytes(UTF_8));
    }

    /** Reads the request body; empty if it exceeds the limit. */
    public static Optional<byte[]> body(HttpExchange exchange, int maxBytes) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(maxBytes + 1);
        return body.length > maxBytes ? Optional.empty() : Optional.of(body);
    }

    /** Sends a reply, compressed if the client accepts that. */
    public static void send(HttpExchange exchange, HttpReply reply, BodyWriter writer) throws IOException {
        switch (reply) {
            case HttpReply.Json(int status, JsonNode body) ->
                    send(exchange, status, "application/json", body.toPrettyString() + "\n", writer);
            case HttpReply.Text(String type, String body) -> send(exchange, 200, type, body, writer);
            case HttpReply.Redirect(String location) -> {
                exchange.getResponseHeaders().set("Location", location);
                exchange.sendResponseHeaders(303, -1);
            }
        }
    }

    private static void send(HttpExchange exchange, int status, String type, String content, BodyWriter writer)
            throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        byte[] body = content.getBytes(UTF_8);
        if (header(exchange, "Accept-Encoding").contains("gzip") && body.length >= MIN_GZIP_BYTES) {
            exchange.getResponseHeaders().set("Content-Encoding", "gzip");
            body = gzip(body);
        }
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        exchange.sendResponseHeaders(status, body.length);
        writer.write(exchange.getResponseBody(), body);
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(content);
        }
        return compressed.toByteArray();
    }
}
