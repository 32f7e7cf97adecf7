package io.timecoin.node.net;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.wire.NodeHello;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Tracks the open peer connections and enforces shared limits. Confined to the I/O thread unless noted. */
final class OpenConnections {
    private final ReadAccounts accounts;
    private final AnswerAccounts answers;
    private final SortedMap<ConnectionId, PeerConnection> open = new TreeMap<>();
    private final SecureRandom random = new SecureRandom();
    private final InboundSlots slots;
    private final PeerNetworkListener listener;
    private final SocketStats stats = new SocketStats();
    private final SharedByteLimit unfinished;
    private final SharedByteLimit unread;

    OpenConnections(
            NetworkSettings settings, ReadAccounts accounts, AnswerAccounts answers, PeerNetworkListener listener) {
        this.accounts = accounts;
        this.slots = new InboundSlots(settings.maxInbound(), settings.maxInboundPerAddress());
        this.unfinished =
                new SharedByteLimit(
                        settings.maxUnfinishedBytes(),
                        settings.maxUnfinishedBytes(),
                        this::isPooled,
                        System::nanoTime,
                        givingWay("unfinished lines", settings.maxUnfinishedBytes(), PeerConnection::giveUpLine));
        this.answers = answers;
        this.unread =
                new SharedByteLimit(
                        settings.maxAnswerBytes(),
                        // Three full blocks in CBOR. A voter that hoards more must not cost a syncing peer its
                        // connection.
                        settings.maxAnswerBytes() / 2,
                        this::isPooled,
                        System::nanoTime,
                        givingWay(
                                "unread answers",
                                settings.maxAnswerBytes(),
                                (peer, detail) -> peer.drop(DropReason.QUEUE_FULL, detail)));
        this.listener = listener;
    }

    /** Adds a newly opened connection; returns false if an inbound limit is reached. */
    boolean add(PeerConnection connection) {
        if (connection.direction == Direction.INBOUND && !slots.take(connection.remote.host())) {
            stats.countRejected();
            return false;
        }
        open.put(connection.id, connection);
        listener.connectionOpened(connection.id, connection.direction, connection.remote, newNonce());
        return true;
    }

    ReadAccounts accounts() {
        return accounts;
    }

    AnswerAccounts answers() {
        return answers;
    }

    void remove(PeerConnection connection) {
        setUnfinishedBytes(connection, 0);
        setResponseBytes(connection, 0);
        if (open.remove(connection.id, connection) && connection.direction == Direction.INBOUND) {
            slots.release(connection.remote.host());
        }
    }

    /** Records the memory that holds the partially received messages of a connection. */
    void setUnfinishedBytes(PeerConnection connection, long bytes) {
        unfinished.set(connection.id, bytes);
        stats.setUnfinished(unfinished.total());
    }

    /** Records the bytes of single-recipient messages queued on a connection. */
    void setResponseBytes(PeerConnection connection, long bytes) {
        unread.set(connection.id, bytes);
    }

    private boolean isPooled(ConnectionId id) {
        return find(id).filter(PeerConnection::isPooled).isPresent();
    }

    private Consumer<ConnectionId> givingWay(String what, long max, BiConsumer<PeerConnection, String> free) {
        String detail =
                "%s of all peers exceed %d bytes, and this peer holds the most or the longest".formatted(what, max);
        return id -> find(id).ifPresent(holder -> free.accept(holder, detail));
    }

    Optional<PeerConnection> find(ConnectionId id) {
        return Optional.ofNullable(open.get(id));
    }

    Collection<PeerConnection> all() {
        return List.copyOf(open.values());
    }

    SocketStats stats() {
        return stats;
    }

    private Bytes newNonce() {
        byte[] nonce = new byte[NodeHello.NONCE_LENGTH];
        random.nextBytes(nonce);
        return Bytes.of(nonce);
    }

    /** Counts inbound connections by remote address. Confined to the I/O thread. */
    private static final class InboundSlots {
        private final int maxTotal;
        private final int maxPerAddress;
        private final Map<String, Integer> taken = new TreeMap<>();
        private int total;

        InboundSlots(int maxTotal, int maxPerAddress) {
            this.maxTotal = maxTotal;
            this.maxPerAddress = maxPerAddress;
        }

        /** Takes a slot if one is left. */
        boolean take(String host) {
            int ofHost = taken.getOrDefault(host, 0);
            if (total >= maxTotal || ofHost >= maxPerAddress) {
                return false;
            }
            taken.put(host, ofHost + 1);
            total++;
            return true;
        }

        void release(String host) {
            taken.computeIfPresent(host, (key, count) -> count > 1 ? count - 1 : null);
            total--;
        }
    }
}
