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
        final VirtualNode here;
        final VirtualNode there;
        final ConnectionId id;
        final ConnectionId other;
        final Deque<Runnable> underWay = new ArrayDeque<>();
        Instant lastArrival = Instant.MIN;
        int stalled;

        Link(VirtualNode here, VirtualNode there, ConnectionId id, ConnectionId other) {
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

    void dial(VirtualNode from, PeerAddress address, Optional<VirtualNode> to) {
        boolean separated = to.filter(node -> conditions.arePartitioned(from, node)).isPresent();
        from.afterUnlessCrashed(
                separated ? DIAL_TIMEOUT : conditions.nextLatency(),
                () -> {
                    if (!separated && to.filter(VirtualNode::isUp).isPresent()) {
                        open(from, to.get(), address);
                    } else {
                        from.deliver(
                                new NodeEvent.Peers(
                                        new PeerEvent.DialFailed(address, "nobody answers")));
                    }
                });
    }

    private void open(VirtualNode from, VirtualNode to, PeerAddress dialled) {
        ConnectionId outbound = new ConnectionId(connections++);
        ConnectionId inbound = new ConnectionId(connections++);
        links.put(outbound, new Link(from, to, outbound, inbound));
        links.put(inbound, new Link(to, from, inbound, outbound));
        opened(to, inbound, Direction.INBOUND, from.address());
        opened(from, outbound, Direction.OUTBOUND, dialled);
    }

    private static void opened(
            VirtualNode node, ConnectionId id, Direction direction, PeerAddress remote) {
        Bytes nonce = Sha256.hash(Bytes.utf8("nonce " + id)).bytes();
        node.deliver(
                new NodeEvent.Peers(new PeerEvent.ConnectionOpened(id, direction, remote, nonce)));
    }

    public void send(VirtualNode from, ConnectionId connection, Message message) {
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
    public Optional<ConnectionId> connection(VirtualNode here, VirtualNode there) {
        return links.values().stream()
                .filter(link -> link.here == here && link.there == there)
                .map(link -> link.id)
                .findFirst();
    }

    /** Closes one end; messages that it has already sent still arrive. */
    void close(ConnectionId connection, String reason) {
        Link link = links.remove(connection);
        if (link != null) {
            put(
                    link,
                    time.now(),
                    () -> {
                        if (links.remove(link.other) != null) {
                            closed(link.there, link.other, reason);
                        }
                    });
            link.here.afterUnlessCrashed(
                    Duration.ZERO, () -> closed(link.here, connection, reason));
        }
    }

    /** Closes all connections of a crashed node. */
    public void disconnect(VirtualNode node) {
        links.values().stream()
                .filter(link -> link.here == node)
                .map(link -> link.id)
                .toList()
                .forEach(id -> close(id, "the process died"));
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
        close(broken.id, "connection reset");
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

    private static void closed(VirtualNode node, ConnectionId id, String reason) {
        node.deliver(new NodeEvent.Peers(new PeerEvent.ConnectionClosed(id, reason)));
    }
}
