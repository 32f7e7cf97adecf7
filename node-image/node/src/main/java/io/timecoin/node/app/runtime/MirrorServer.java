package io.timecoin.node.app.runtime;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.timecoin.node.backup.LogSource;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Serves a {@link LogSource} on the loopback interface, one request at a time. It has only public data. */
final class MirrorServer implements AutoCloseable {
    /** A cursor with the txids of a full mempool. */
    private static final int MAX_REQUEST_BYTES = 4 << 20;

    private interface Route {
        Bytes answer(Bytes request) throws IOException;
    }

    private final HttpServer server;

    /**
     * Starts to serve.
     *
     * @throws IOException if the port is in use
     */
    MirrorServer(int port, LogSource source) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
        serve(LogSource.STATE, _ -> source.state().toBytes());
        serve(LogSource.GENESIS, _ -> source.genesis());
        serve(
                LogSource.BLOCK_HASH,
                request ->
                        source.blockHash(BincodeReader.readAll(request, BincodeReader::u64))
                                .map(Hash::bytes)
                                .orElse(Bytes.EMPTY));
        serve(LogSource.NEXT, request -> source.next(LogSource.Cursor.fromBytes(request)).toBytes());
        server.start();
    }

    private void serve(String path, Route route) {
        server.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        answer(exchange, route);
                    }
                });
    }

    private static void answer(HttpExchange exchange, Route route) throws IOException {
        Bytes request = Bytes.wrap(exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES));
        int code = HttpURLConnection.HTTP_OK;
        Bytes body;
        try {
            body = route.answer(request);
        } catch (IOException | IllegalArgumentException e) {
            code = e instanceof IOException ? HttpURLConnection.HTTP_UNAVAILABLE : HttpURLConnection.HTTP_BAD_REQUEST;
            body = Bytes.utf8(String.valueOf(e.getMessage()));
        }
        exchange.sendResponseHeaders(code, body.length() == 0 ? -1 : body.length());
        exchange.getResponseBody().write(body.toArrayUnsafe());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
