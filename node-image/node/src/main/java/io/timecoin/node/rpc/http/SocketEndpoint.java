package io.timecoin.node.rpc.http;

import java.util.Optional;

/** The application side of a WebSocket route. */
@FunctionalInterface
public interface SocketEndpoint {
    /**
     * Creates the session of a new WebSocket.
     *
     * @param handshake the request that opened it
     * @param memory the budget for everything that the session retains between messages
     * @param wake signals that {@link Session#nextPush} has a message; thread-safe and non-blocking
     */
    Session open(Request handshake, MemoryBudget memory, Runnable wake);

    /** The session of one open WebSocket. */
    interface Session {
        /**
         * Returns the response to a message, if it needs one. Messages of one socket are handled concurrently.
         *
         * @param memory the lease that a large response is charged to while it is built
         */
        Optional<Payload> answer(String message, MemoryBudget.Lease memory) throws InterruptedException;

        /**
         * Returns the next queued server-initiated message, if any. Called by one thread at a time, and only while the
         * channel is writable.
         */
        Optional<String> nextPush();

        /** Called once, when the socket has closed. */
        void closed();
    }
}
