package io.timecoin.node.rpc.http;

/** Maps a path to a WebSocket endpoint, which requires {@link Route.Audience#AUTHENTICATED} access. */
public record SocketRoute(String path, SocketEndpoint endpoint) {
    @Override
    public String toString() {
        return "WebSocket " + path;
    }
}
