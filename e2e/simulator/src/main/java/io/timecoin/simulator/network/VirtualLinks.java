package io.timecoin.simulator.network;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Simulates a network's connections. Like TCP, they are ordered and lossless while they last: a message sent into a
 * partition arrives after it heals, unless the connection breaks.
 */
public final class VirtualLinks {
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(3);

    /** One direction of a connection. */
    private static final class Link {
        final Endpoint here;
        final Endpoint there;
        final ConnectionId id;
        final ConnectionId other;
        final Deque<Runnable> underWay = new ArrayDeque<>();
        Instant lastArrival = Instant.MIN;
        int stalled;

        Link(Endpoint here, Endpoint there, ConnectionId id, ConnectionId other) {
            this.here = here;
            this.there = there;
            this.id = id;
            this.other = other;
        }
    }

    private final VirtualTime time;
    private final LinkConditions conditions;
    private final Map<ConnectionId, Link> links = new LinkedHashMap<>();
    private final List<Link> stalled = new ArrayList<>();
    private final Uplinks uplinks;
    private long connections;

    VirtualLinks(VirtualTime time, LinkConditions conditions) {
        this.time = time;
        this.conditions = conditions;
        this.uplinks = new Uplinks(conditions);
    }

    void dial(Endpoint from, PeerAddress address, Optional<? extends Endpoint> to) {
        boolean separated = to.filter(node -> conditions.arePartitioned(from, node)).isPresent();
        afterUnlessCrashed(
                from,
                separated ? DIAL_TIMEOUT : conditions.nextLatency(),
                () -> {
                    if (!separated && to.filter(Endpoint::isUp).isPresent()) {
                        open(from, to.get(), address);
                    } else {
                        from.deliver(
                                new NodeEvent.Peers(
                                        new PeerEvent.DialFailed(address, "nobody answers")));
                    }
                });
    }

    private void open(Endpoint from, Endpoint to, PeerAddress dialled) {
        ConnectionId outbound = new ConnectionId(connections++);
        ConnectionId inbound = new ConnectionId(connections++);
        links.put(outbound, new Link(from, to, outbound, inbound));
        links.put(inbound, new Link(to, from, inbound, outbound));
        opened(to, inbound, Direction.INBOUND, from.address());
        opened(from, outbound, Direction.OUTBOUND, dialled);
    }

    private static void opened(
            Endpoint node, ConnectionId id, Direction direction, PeerAddress remote) {
        Bytes nonce = Sha256.hash(Bytes.utf8("nonce " + id)).bytes();
        node.deliver(
                new NodeEvent.Peers(new PeerEvent.ConnectionOpened(id, direction, remote, nonce)));
    }

    public void send(Endpoint from, ConnectionId connection, Message message) {
        Link link = links.get(connection);
        if (link != null && link.here == from && !conditions.drops(from, link.there, message)) {
            put(
                    link,
                    uplinks.send(from, message, time.now()),
                    () -> {
                        if (links.containsKey(link.other)) {
                            link.there.deliver(
                                    new NodeEvent.Peers(
                                            new PeerEvent.MessageReceived(link.other, message)));
                        }
                    });
        }
    }

    /** Returns the first node's ID for its connection to the second. */
    public Optional<ConnectionId> connection(Endpoint here, Endpoint there) {
        return links.values().stream()
                .filter(link -> link.here == here && link.there == there)
                .map(link -> link.id)
                .findFirst();
    }

    /** Closes one end at its request, which is not reported to it; messages that it has already sent still arrive. */
    void close(ConnectionId connection) {
        Link link = links.remove(connection);
        if (link != null) {
            put(
                    link,
                    time.now(),
                    () -> {
                        if (links.remove(link.other) != null) {
                            closed(link.there, link.other, "closed by the peer");
                        }
                    });
        }
    }

    private void reset(Link link) {
        close(link.id);
        afterUnlessCrashed(
                link.here, Duration.ZERO, () -> closed(link.here, link.id, "connection reset"));
    }

    private void afterUnlessCrashed(Endpoint host, Duration delay, Runnable action) {
        int process = host.incarnation();
        time.after(
                delay,
                () -> {
                    if (host.incarnation() == process) {
                        action.run();
                    }
                });
    }

    /** Closes all connections of a crashed node. */
    public void disconnect(Endpoint node) {
        links.values().stream().filter(link -> link.here == node).toList().forEach(this::reset);
    }

    /** Breaks a random connection and drops its in-flight messages. */
    public void breakRandomConnection(Random random) {
        if (links.isEmpty()) {
            return;
        }
        List<Link> open = List.copyOf(links.values());
        Link broken = open.get(random.nextInt(open.size()));
        List<Runnable> lost = Collections.nCopies(broken.underWay.size(), () -> {});
        broken.underWay.clear();
        broken.underWay.addAll(lost);
        reset(broken);
    }

    /** Delivers the messages that a partition held back. */
    void resume() {
        for (Link link : stalled) {
            for (; link.stalled > 0; link.stalled--) {
                time.after(conditions.nextLatency(), () -> arrive(link));
            }
        }
        stalled.clear();
    }

    private void put(Link link, Instant sent, Runnable arrival) {
        link.underWay.add(arrival);
        Instant at = sent.plus(conditions.nextLatency());
        link.lastArrival = at.isAfter(link.lastArrival) ? at : link.lastArrival;
        time.after(Duration.between(time.now(), link.lastArrival), () -> arrive(link));
    }

    private void arrive(Link link) {
        if (conditions.arePartitioned(link.here, link.there)) {
            if (link.stalled == 0) {
                stalled.add(link);
            }
            link.stalled++;
        } else {
            link.underWay.remove().run();
        }
    }

    private static void closed(Endpoint node, ConnectionId id, String reason) {
        node.deliver(new NodeEvent.Peers(new PeerEvent.ConnectionClosed(id, reason)));
    }
}
