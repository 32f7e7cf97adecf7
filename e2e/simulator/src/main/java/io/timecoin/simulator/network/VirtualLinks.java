package io.timecoin.simulator.network;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.network.VirtualSocket.Segment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Simulates a network's connections. They keep the promises of the real transport ({@code TransportContract}), and the
 * seed decides what that leaves open:
 *
 * <ul>
 *   <li>which end hears of a connection first, and when a dial into a partition fails;
 *   <li>whether events still reach a node just after it has closed their connection;
 *   <li>how many of the last messages are lost when a connection breaks, or is closed with a backlog;
 *   <li>whether a connection is dropped while its peer reads nothing, and whether a resent message is queued twice.
 * </ul>
 *
 * <p>A message sent into a partition arrives after it heals, if the connection lasts. Encryption and the size limits of
 * messages are not simulated.
 */
public final class VirtualLinks {
    /** The real transport's timeouts: of a dial, and of a peer that reads nothing. */
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration WRITE_DEADLINE = Duration.ofSeconds(30);

    /** The write deadline runs only once the socket's buffer is full, which this many unread messages may cause. */
    private static final int BUFFERED_MESSAGES = 128;

    /** Messages of one peer that the real transport reads ahead of its node. A close can overtake further ones. */
    private static final int READ_AHEAD = 16;

    /** An inbound connection comes from one of these ports, not from the port on which the peer listens. */
    private static final int FIRST_EPHEMERAL_PORT = 49_152;

    private static final int EPHEMERAL_PORTS = 16_384;

    private final VirtualTime time;
    private final LinkConditions conditions;
    private final Random random;
    private final Uplinks uplinks;

    /** The ends that their hosts have neither closed nor lost. */
    private final Map<ConnectionId, VirtualSocket> sockets = new LinkedHashMap<>();

    private final List<VirtualSocket> stalled = new ArrayList<>();
    private long connections;

    VirtualLinks(VirtualTime time, LinkConditions conditions, Random random) {
        this.time = time;
        this.conditions = conditions;
        this.random = random;
        this.uplinks = new Uplinks(conditions);
    }

    /** Dials the host that has this address, if any. */
    void dial(Endpoint from, PeerAddress address, Optional<? extends Endpoint> to) {
        // Numbered when dialled, so connections need not open in the order of their IDs.
        ConnectionId outbound = new ConnectionId(connections++);
        boolean separated = to.filter(node -> conditions.arePartitioned(from, node)).isPresent();
        int process = from.incarnation();
        time.after(
                separated
                        ? Duration.ofNanos(random.nextLong(DIAL_TIMEOUT.toNanos()))
                        : conditions.nextLatency(),
                () -> {
                    if (from.incarnation() != process) {
                        return;
                    }
                    if (!separated && to.filter(Endpoint::isUp).isPresent()) {
                        open(
                                new VirtualSocket(
                                        from, outbound, to.get(), new ConnectionId(connections++)),
                                address);
                    } else {
                        from.deliver(
                                new NodeEvent.Peers(
                                        new PeerEvent.DialFailed(address, "nobody answers")));
                    }
                });
    }

    private void open(VirtualSocket dialer, PeerAddress dialled) {
        sockets.put(dialer.id, dialer);
        sockets.put(dialer.other.id, dialer.other);
        PeerAddress source =
                new PeerAddress(
                        dialer.host.address().host(),
                        FIRST_EPHEMERAL_PORT + Math.floorMod(dialer.id.value(), EPHEMERAL_PORTS));
        if (random.nextBoolean()) {
            opened(dialer.other, Direction.INBOUND, source);
        } else {
            put(dialer, time.now(), new Segment.Connect(source));
        }
        opened(dialer, Direction.OUTBOUND, dialled);
    }

    private void opened(VirtualSocket socket, Direction direction, PeerAddress remote) {
        socket.isOpened = true;
        Bytes nonce = Sha256.hash(Bytes.utf8("nonce " + socket.id)).bytes();
        report(socket, new PeerEvent.ConnectionOpened(socket.id, direction, remote, nonce));
    }

    /** Sends a message; does nothing unless this is an open connection of the sender. */
    public void send(Endpoint from, ConnectionId connection, Message message) {
        VirtualSocket socket = sockets.get(connection);
        if (socket == null
                || !socket.host.equals(from)
                || conditions.drops(from, socket.other.host, message)) {
            return;
        }
        Segment data = new Segment.Data(message, socket.encoding);
        boolean isStillQueued =
                socket.stalled > 0
                        && message.repeatsUntilDecided()
                        && random.nextBoolean()
                        && socket.underWay.contains(data);
        if (!isStillQueued) {
            put(socket, uplinks.send(from, message, time.now()), data);
        }
    }

    /** Sets the encoding in which this end sends, and lets it read messages that only follow a handshake. */
    void handshakeDone(ConnectionId connection, Encoding encoding) {
        VirtualSocket socket = sockets.get(connection);
        if (socket == null) {
            return;
        }
        socket.encoding = encoding;
        socket.isHandshakeDone = true;
        if (!socket.held.isEmpty()) {
            time.after(Duration.ZERO, () -> readHeld(socket));
        }
    }

    /** Returns the first node's ID for its connection to the second. */
    public Optional<ConnectionId> connection(Endpoint here, Endpoint there) {
        return sockets.values().stream()
                .filter(socket ->
                        socket.isOpened
                                && socket.host.equals(here)
                                && socket.other.host.equals(there))
                .map(socket -> socket.id)
                .findFirst();
    }

    /** Closes one end at its host's request, which is not reported to that host. */
    void close(ConnectionId connection) {
        VirtualSocket socket = sockets.remove(connection);
        if (socket == null) {
            return;
        }
        socket.deafFrom =
                random.nextBoolean() ? time.now() : time.now().plus(conditions.nextLatency());
        if (socket.stalled > 0 || socket.underWay.size() > READ_AHEAD) {
            socket.loseLastMessages(random);
        }
        put(socket, time.now(), new Segment.Close());
    }

    /** Closes all connections of a process that is about to exit, as {@link #close} does. */
    void shutDown(Endpoint node) {
        socketsOf(node).forEach(socket -> close(socket.id));
    }

    /** Breaks all connections of a node, which has crashed or lost its network. */
    public void disconnect(Endpoint node) {
        socketsOf(node).forEach(this::reset);
    }

    /** Breaks a random connection. */
    public void breakRandomConnection(Random choice) {
        if (!sockets.isEmpty()) {
            reset(List.copyOf(sockets.values()).get(choice.nextInt(sockets.size())));
        }
    }

    /** Delivers the messages that a partition held back. */
    void resume() {
        for (VirtualSocket socket : stalled) {
            for (; socket.stalled > 0; socket.stalled--) {
                time.after(conditions.nextLatency(), () -> arrive(socket));
            }
        }
        stalled.clear();
    }

    private List<VirtualSocket> socketsOf(Endpoint node) {
        return sockets.values().stream().filter(socket -> socket.host.equals(node)).toList();
    }

    private void reset(VirtualSocket socket) {
        if (sockets.remove(socket.id) != null) {
            socket.loseLastMessages(random);
            put(socket, time.now(), new Segment.Close());
            time.after(Duration.ZERO, () -> closed(socket, "connection reset"));
        }
    }

    private void put(VirtualSocket from, Instant sent, Segment segment) {
        from.underWay.add(segment);
        Instant at = sent.plus(conditions.nextLatency());
        from.lastArrival = at.isAfter(from.lastArrival) ? at : from.lastArrival;
        time.after(Duration.between(time.now(), from.lastArrival), () -> arrive(from));
    }

    private void arrive(VirtualSocket from) {
        VirtualSocket to = from.other;
        if (conditions.arePartitioned(from.host, to.host)) {
            stall(from);
            return;
        }
        switch (from.underWay.remove()) {
            case Segment.Connect(PeerAddress source) -> opened(to, Direction.INBOUND, source);
            case Segment.Data(Message message, Encoding encoding) -> {
                if (to.held.isEmpty() && (to.isHandshakeDone || encoding == Encoding.JSON)) {
                    report(to, new PeerEvent.MessageReceived(to.id, message));
                } else {
                    to.held.add(message);
                }
            }
            case Segment.Lost() -> {}
            case Segment.Close() -> {
                if (to.isHandshakeDone) {
                    readHeld(to);
                }
                sockets.remove(to.id);
                closed(to, "closed by the peer");
            }
        }
    }

    private void stall(VirtualSocket socket) {
        if (socket.stalled++ == 0) {
            stalled.add(socket);
        }
        if (socket.stalled == BUFFERED_MESSAGES && random.nextBoolean()) {
            time.after(
                    WRITE_DEADLINE,
                    () -> {
                        if (socket.stalled >= BUFFERED_MESSAGES) {
                            reset(socket);
                        }
                    });
        }
    }

    private void readHeld(VirtualSocket socket) {
        while (!socket.held.isEmpty()) {
            report(socket, new PeerEvent.MessageReceived(socket.id, socket.held.remove()));
        }
    }

    private void closed(VirtualSocket socket, String reason) {
        if (socket.isOpened) {
            report(socket, new PeerEvent.ConnectionClosed(socket.id, reason));
        }
        socket.deafFrom = Instant.MIN;
    }

    private void report(VirtualSocket socket, PeerEvent event) {
        if (socket.host.incarnation() == socket.process && time.now().isBefore(socket.deafFrom)) {
            socket.host.deliver(new NodeEvent.Peers(event));
        }
    }
}
