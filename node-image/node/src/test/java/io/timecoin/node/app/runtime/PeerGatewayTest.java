package io.timecoin.node.app.runtime;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.loop.InboxReader;
import io.timecoin.node.net.NetworkSettings;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.TransportContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** The real transport keeps the contract, over loopback. */
class PeerGatewayTest extends TransportContract {
    private final List<Host> running = new ArrayList<>();

    @AfterEach
    void shutDownAll() {
        List.copyOf(running).forEach(Host::shutDown);
    }

    @Override
    protected Host start() {
        try {
            Host host = new SocketHost();
            running.add(host);
            return host;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class SocketHost implements Host {
        private final PeerGateway gateway =
                new PeerGateway(
                        NetworkSettings.defaults(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        Encryption.OFF);
        private final InetSocketAddress bound;

        SocketHost() throws IOException {
            bound = gateway.network().listen();
        }

        @Override
        public PeerAddress address() {
            return new PeerAddress(bound.getAddress().getHostAddress(), bound.getPort());
        }

        @Override
        public void perform(NodeAction.NetworkAction action) {
            gateway.perform(List.of(action));
        }

        @Override
        public PeerEvent next() {
            return ((NodeEvent.Peers) new InboxReader(gateway.inbox()).next()).event();
        }

        @Override
        public void shutDown() {
            running.remove(this);
            gateway.network().shutdown();
        }
    }
}
