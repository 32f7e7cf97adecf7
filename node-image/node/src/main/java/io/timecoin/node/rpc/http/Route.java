package io.timecoin.node.rpc.http;

/** Maps an HTTP method and a path to its handler and its access level. */
public record Route(String method, String path, Audience audience, Endpoint endpoint) {
    /** The access level of a route. */
    public enum Audience {
        /** Public, and exempt from request limits, because the response decides whether the node is restarted. */
        PROBES,
        /** Public: read by operators, scrapers and browsers. */
        ANYONE,
        /** Clients with an administrator credential. */
        TRUSTED,
        /** Clients with any valid credential. */
        AUTHENTICATED
    }

    @Override
    public String toString() {
        return method + " " + path;
    }

    /** Handles the requests of one route, on a virtual thread. */
    @FunctionalInterface
    public interface Endpoint {
        /** Returns the response. It is interrupted on a timeout or when the client disconnects. */
        Response answer(Request request) throws InterruptedException;
    }
}
