package io.timecoin.simulator.network;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.PathMonitor;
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
import java.util.function.BooleanSupplier;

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
 * <p>A partition only delays: a message sent into it arrives as soon as it heals, if the connection lasts. An outage
 * also loses TCP's own packets ({@link LostPath}). Encryption and the size limits of messages are not simulated.
 */
public final class VirtualLinks {
    /** The real transport's timeouts: of a dial, and of a peer that reads nothing. */
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration WRITE_DEADLINE = Duration.ofSeconds(30);

    /** The time until a lost SYN is first sent again; it doubles. */
    private static final Duration SYN_TIMEOUT = Duration.ofSeconds(1);

    /** The write deadline runs only once the socket's buffer is full, which this many unread messages may cause. */
    private static final int BUFFERED_MESSAGES = 128;

    /** Messages of one peer that the real transport reads ahead of its node. A close can overtake further ones. */
    private static final int READ_AHEAD = 16;

    /** An inbound connection comes from one of these ports, not from the port on which the peer listens. */
    private static final int FIRST_EPHEMERAL_PORT = 49_152;

    private static final int EPHEMERAL_PORTS = 16_384;

    private record Dial(
            Endpoint from, int process, ConnectionId id, PeerAddress address, Optional<? extends Endpoint> to) {
        void fail(PeerEvent event) {
            from.deliver(new NodeEvent.Peers(event));
        }
    }

    private final VirtualTime time;
    private final LinkConditions conditions;
    private final Random random;
    private final Uplinks uplinks;
    private final LinkCodec codec = new LinkCodec();

    /** The ends that their hosts have neither closed nor lost. */
    private final Map<ConnectionId, VirtualSocket> sockets = new LinkedHashMap<>();

    private final List<VirtualSocket> stalled = new ArrayList<>();
    private long connections;
    private boolean isOutage;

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
        sendSyn(new Dial(from, from.incarnation(), outbound, address, to), Duration.ZERO);
    }

    private void sendSyn(Dial dial, Duration elapsed) {
        PeerEvent unanswered = new PeerEvent.DialUnanswered(dial.address(), "nobody answers");
        if (dial.to().filter(host -> conditions.arePartitioned(dial.from(), host)).isEmpty()) {
            after(
                    conditions.nextLatency(),
                    dial,
                    () -> dial.to().ifPresentOrElse(to -> answer(dial, to), () -> dial.fail(unanswered)));
        } else if (isOutage) {
            Duration wait = elapsed.plus(SYN_TIMEOUT);
            if (elapsed.plus(wait).compareTo(DIAL_TIMEOUT) < 0) {
                after(wait, dial, () -> sendSyn(dial, elapsed.plus(wait)));
            } else {
                after(DIAL_TIMEOUT.minus(elapsed), dial, () -> dial.fail(unanswered));
            }
        } else {
            Duration wait = Duration.ofNanos(random.nextLong(DIAL_TIMEOUT.toNanos()));
            after(wait, dial, () -> dial.fail(unanswered));
        }
    }

    private void answer(Dial dial, Endpoint to) {
        if (to.isUp()) {
            open(new VirtualSocket(dial.from(), dial.id(), to, new ConnectionId(connections++)), dial.address());
        } else {
            dial.fail(new PeerEvent.DialFailed(dial.address(), "connection refused"));
        }
    }

    /** Continues a dial after the delay, unless its process has ended. */
    private void after(Duration delay, Dial dial, Runnable next) {
        time.after(
                delay,
                () -> {
                    if (dial.from().incarnation() == dial.process()) {
                        next.run();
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
        if (isOutage) {
            List.of(dialer, dialer.other).forEach(this::watchIfCut);
        }
    }

    private void opened(VirtualSocket socket, Direction direction, PeerAddress remote) {
        socket.isOpened = true;
        Bytes nonce = Sha256.hash(Bytes.utf8("nonce " + socket.id)).bytes();
        report(socket, new PeerEvent.ConnectionOpened(socket.id, direction, remote, nonce));
    }

    /** Sends a message; does nothing unless this is an open connection of the sender. */
    public void send(Endpoint from, ConnectionId connection, Message message) {
        VirtualSocket socket = sockets.get(connection);
        if (socket == null || !socket.host.equals(from) || conditions.drops(from, socket.other.host, message)) {
            return;
        }
        Optional<Message> carried =
                conditions.usesCodec() ? codec.carry(from, message, socket.encoding) : Optional.of(message);
        if (carried.isEmpty()) {
            return;
        }
        Segment data = new Segment.Data(carried.get(), socket.encoding);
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
                .filter(socket -> socket.isOpened && socket.host.equals(here) && socket.other.host.equals(there))
                .map(socket -> socket.id)
                .findFirst();
    }

    /** Closes one end at its host's request, which is not reported to that host. */
    void close(ConnectionId connection) {
        VirtualSocket socket = sockets.remove(connection);
        if (socket == null) {
            return;
        }
        socket.deafFrom = random.nextBoolean() ? time.now() : time.now().plus(conditions.nextLatency());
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

    /** Turns the current partition into an outage, until {@link #resume}. */
    void beginOutage() {
        isOutage = true;
        sockets.values().forEach(this::watchIfCut);
    }

    /** Delivers the messages that a partition held back. Those of an outage wait for their retransmission. */
    void resume() {
        isOutage = false;
        stalled.forEach(this::release);
        stalled.clear();
    }

    private void release(VirtualSocket socket) {
        for (; socket.stalled > 0; socket.stalled--) {
            time.after(conditions.nextLatency(), () -> arrive(socket));
        }
    }

    private void watchIfCut(VirtualSocket socket) {
        BooleanSupplier isCut = () -> conditions.arePartitioned(socket.host, socket.other.host);
        if (socket.lostPath.isEmpty() && isCut.getAsBoolean()) {
            LostPath path = new LostPath(time, isCut, () -> pathReturned(socket), () -> pathDied(socket));
            socket.lostPath = Optional.of(path);
            path.start(random);
        }
    }

    /** A host answers with a reset if it no longer has the connection. */
    private void pathReturned(VirtualSocket socket) {
        if (sockets.containsKey(socket.other.id)) {
            socket.lostPath = Optional.empty();
            release(socket);
        } else if (socket.lostPath.filter(LostPath::isSuspect).isPresent()) {
            pathDied(socket);
        } else if (sockets.remove(socket.id) != null) {
            closed(socket, "connection reset");
        }
    }

    /** The other end is not told, and keeps a half-open connection until it sends a packet. */
    private void pathDied(VirtualSocket socket) {
        if (sockets.remove(socket.id) != null && socket.isOpened) {
            report(socket, new PeerEvent.PathLost(socket.id));
        }
        socket.deafFrom = Instant.MIN;
        if (socket.other.lostPath.isEmpty()) {
            time.after(PathMonitor.PROBE_AFTER, () -> pathReturned(socket.other));
        }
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
        if (from.lostPath.isPresent()) {
            from.stalled++;
            from.lostPath.get().onLoss(conditions.nextLatency().multipliedBy(2));
            return;
        }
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
