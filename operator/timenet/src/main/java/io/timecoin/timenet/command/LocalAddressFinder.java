package io.timecoin.timenet.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Finds the local IP address that this machine uses to reach a remote peer. */
final class LocalAddressFinder {
    private LocalAddressFinder() {}

    /**
     * Returns the source address of the route to the first routable peer. No packet is sent to it.
     *
     * @param others peer addresses as host:port
     */
    static Optional<String> sourceAddressFor(List<String> others) {
        return others.stream().flatMap(other -> sourceAddressFor(other).stream()).findFirst();
    }

    private static Optional<String> sourceAddressFor(String other) {
        int port = other.lastIndexOf(':');
        InetSocketAddress address =
                new InetSocketAddress(other.substring(0, port), Integer.parseInt(other.substring(port + 1)));
        if (address.isUnresolved()) {
            return Optional.empty();
        }
        // Connecting a UDP socket selects the route without sending a packet.
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(address);
            InetAddress own = socket.getLocalAddress();
            return own.isAnyLocalAddress() || own.isLoopbackAddress()
                    ? Optional.empty()
                    : Optional.of(own.getHostAddress());
        } catch (IOException | UncheckedIOException noWay) {
            return Optional.empty();
        }
    }
}
