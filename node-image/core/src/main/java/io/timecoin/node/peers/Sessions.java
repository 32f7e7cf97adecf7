package io.timecoin.node.peers;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.peers.Session.Phase;
import io.timecoin.node.peers.api.ConnectionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Holds all open connections, and the active one for each authenticated identity. */
final class Sessions {
    private final SortedMap<ConnectionId, Session> all = new TreeMap<>();
    private final SortedMap<NodeId, Session> current = new TreeMap<>();

    /** The same sessions by public key, which saves hashing a key for each lookup. */
    private final Map<PublicKey, Session> currentByKey = new TreeMap<>();

    void add(Session session) {
        all.put(session.id, session);
    }

    /** Removes the connection. If it was active, its peer is left without an active connection. */
    void remove(Session session) {
        all.remove(session.id);
        session.hello.ifPresent(hello -> {
            current.remove(hello.id(), session);
            currentByKey.remove(hello.publicKey(), session);
        });
    }

    /** Makes the connection its peer's active one, if the peer has an identity. */
    void activate(Session session) {
        session.hello.ifPresent(hello -> {
            current.put(hello.id(), session);
            currentByKey.put(hello.publicKey(), session);
        });
    }

    Optional<Session> find(ConnectionId id) {
        return Optional.ofNullable(all.get(id));
    }

    /** Returns the active connection to a node. */
    Optional<Session> current(NodeId id) {
        return Optional.ofNullable(current.get(id));
    }

    Optional<Session> current(PublicKey key) {
        return Optional.ofNullable(currentByKey.get(key));
    }

    boolean connected(NodeId id) {
        return current.containsKey(id);
    }

    /** Returns the retired duplicate connections to a node, newest first. */
    List<Session> retired(NodeId id) {
        return all.values().stream()
                .filter(session -> session.phase == Phase.RETIRED)
                .filter(session -> session.nodeId().equals(Optional.of(id)))
                .sorted(Comparator.comparing((Session session) -> session.id).reversed())
                .toList();
    }

    /** Returns the outbound connection that uses this nonce. */
    Optional<Session> dialledWith(Bytes nonce) {
        return all.values().stream().filter(session -> session.isOutbound() && session.nonce.equals(nonce)).findFirst();
    }

    /** Returns all connections in the order they were opened. */
    Collection<Session> all() {
        return Collections.unmodifiableCollection(all.values());
    }

    /** Returns the connections that messages can be sent on, in the order they were opened. */
    List<Session> ready() {
        List<Session> ready = new ArrayList<>(all.size());
        for (Session session : all.values()) {
            if (session.phase == Phase.READY) {
                ready.add(session);
            }
        }
        return ready;
    }

    /** Returns the ready connections by node ID, followed by those of reference nodes. */
    Stream<Session> readyByNodeId() {
        return Stream.concat(current.values().stream(), ready().stream().filter(session -> session.hello.isEmpty()));
    }
}
