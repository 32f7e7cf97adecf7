package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.simulation.OrderedLink;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.util.List;

/** A connection between two simulated nodes, which is ordered in each direction until it breaks. */
final class SimulatedLink {
    /** One node's end of the connection. */
    static final class End {
        final SimulatedLink link;
        final SimulatedNode node;
        final int life;
        private final OrderedLink inbound;
        ConnectionId id = new ConnectionId(0);
        boolean open;
        private boolean encrypts;

        private End(SimulatedLink link, SimulatedNode node, int life) {
            this.link = link;
            this.node = node;
            this.life = life;
            this.inbound = new OrderedLink(link.simulation.clock);
        }
    }

    private final PeerSimulation simulation;
    private final End dialer;
    private final End acceptor;
    private boolean silent;

    SimulatedLink(PeerSimulation simulation, SimulatedNode from, int life, SimulatedNode to) {
        this.simulation = simulation;
        this.dialer = new End(this, from, life);
        this.acceptor = new End(this, to, to.life());
    }

    void open(PeerAddress dialled) {
        int ephemeralPort = 30_000 + simulation.random.nextInt(30_000);
        acceptor.node.opened(acceptor, Direction.INBOUND, new PeerAddress(dialer.node.address.host(), ephemeralPort));
        deliver(dialer, () -> dialer.node.opened(dialer, Direction.OUTBOUND, dialled));
    }

    void send(End from, Message message) {
        End to = other(from);
        deliver(
                to,
                () -> {
                    if (to.open) {
                        to.node.received(to, message);
                    }
                });
    }

    /** Starts encryption at one end. Both are notified once both have started. */
    void encrypt(End from) {
        from.encrypts = true;
        End to = other(from);
        if (to.encrypts) {
            Bytes binding = Sha256.hash(Bytes.utf8(dialer.id + " " + acceptor.id)).bytes();
            for (End end : List.of(from, to)) {
                deliver(
                        end,
                        () -> {
                            if (end.open) {
                                end.node.encrypted(end, binding);
                            }
                        });
            }
        }
    }

    /** Closes one side. The other side notices after it has received all earlier messages. */
    void close(End from, String reason) {
        from.open = false;
        from.node.forget(from);
        End to = other(from);
        deliver(to, () -> to.node.closed(to, reason));
    }

    /** Resets the connection; each side notices after a random delay. */
    void cut() {
        for (End end : List.of(dialer, acceptor)) {
            simulation.clock.after(simulation.randomUpTo(Duration.ofSeconds(1)), () -> end.node.closed(end, "reset"));
        }
    }

    /** Drops all further traffic without notifying either side. */
    void fallSilent() {
        silent = true;
    }

    SimulatedNode diallingNode() {
        return dialer.node;
    }

    SimulatedNode acceptingNode() {
        return acceptor.node;
    }

    boolean isReadyOnBothSides() {
        return dialer.node.isReady(dialer) && acceptor.node.isReady(acceptor);
    }

    private End other(End end) {
        return end == dialer ? acceptor : dialer;
    }

    private void deliver(End to, Runnable arrival) {
        if (!silent) {
            to.inbound.send(simulation.latency(), arrival);
        }
    }
}
