package io.timecoin.node.rpc.http;

import java.time.Duration;

/**
 * The resource limits of the HTTP server.
 *
 * @param calls concurrent requests to protected routes; further ones get 503
 * @param reads concurrent requests to public routes, excluding probes; further ones get 503
 * @param spare connections allowed in addition to calls and reads, so that probes always get a slot and a new
 *     connection can evict a long-idle one
 * @param webSockets open WebSockets; further ones get 503
 * @param bodyBytes maximum size of a request body or WebSocket message; a larger request gets 413
 * @param memoryBytes buffer memory shared by all clients, in both directions; what does not fit is rejected as busy
 * @param requestTimeout time from the opening of a connection, or its last response, to the end of the next request;
 *     also the time allowed for reading a response
 * @param answerTimeout how long the node may take to respond before the client gets 503
 */
public record HttpLimits(
        int calls,
        int reads,
        int spare,
        int webSockets,
        int bodyBytes,
        long memoryBytes,
        Duration requestTimeout,
        Duration answerTimeout) {
    /**
     * The production limits. Calls and WebSockets: a load generator, an explorer and a few wallets together. Reads: an
     * operator, scrapers and a few users need a dozen. Spare: probes need two. Body: the largest transaction in hex,
     * plus 97 kB. Memory: a fifth of the default heap; the largest response, a full verbose block, takes 17 MB. Request
     * timeout: above the 30 s for which common clients keep an idle connection. Response timeout: a healthy event loop
     * responds within milliseconds, and operators poll every 2 s.
     */
    public static final HttpLimits DEFAULT =
            new HttpLimits(128, 32, 8, 128, 2 << 20, 32 << 20, Duration.ofSeconds(40), Duration.ofSeconds(5));

    /** Returns the maximum number of plain HTTP connections. */
    int connections() {
        return calls + reads + spare;
    }
}
