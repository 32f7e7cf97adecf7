package io.timecoin.node.app.config;

import io.timecoin.node.address.PeerAddress;
import java.net.InetSocketAddress;

/**
 * The address on which one of the node's servers listens.
 *
 * @param host a local host name or IP address literal
 * @param port 1 to 65535, or 0 for an ephemeral port
 */
public record ListenAddress(String host, int port) {
    static final ListenAddress ANY_LOOPBACK_PORT = new ListenAddress("127.0.0.1", 0);

    /**
     * Parses {@code host:port} or {@code [ipv6]:port}.
     *
     * @throws IllegalArgumentException for anything else, with the reason
     */
    public static ListenAddress parse(String text) {
        if (text.endsWith(":0")) {
            PeerAddress address = AddressSettings.parse(text.substring(0, text.length() - 1) + "1");
            return new ListenAddress(address.host(), 0);
        }
        PeerAddress address = AddressSettings.parse(text);
        return new ListenAddress(address.host(), address.port());
    }

    /** Converts to a socket address, resolving a host name. */
    public InetSocketAddress toSocket() {
        return new InetSocketAddress(host, port);
    }

    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
