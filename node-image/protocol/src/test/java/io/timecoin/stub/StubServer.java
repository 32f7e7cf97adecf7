package io.timecoin.stub;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** An HTTP server on a free loopback port. It runs until it is closed. */
public final class StubServer implements AutoCloseable {
    private final HttpServer server;

    /** Starts a server that passes every request to the handler, unless a {@link #route} matches. */
    public StubServer(HttpHandler handler) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", handler);
        server.start();
    }

    /** Starts a server that gives the same response to every request. */
    public static StubServer responding(String body) throws IOException {
        return new StubServer(exchange -> respond(exchange, 200, body));
    }

    /** Sends a response and ends the exchange. */
    public static void respond(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    public void route(String path, HttpHandler handler) {
        server.createContext(path, handler);
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
