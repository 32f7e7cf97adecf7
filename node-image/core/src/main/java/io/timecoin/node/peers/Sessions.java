package io.timecoin.node.peers;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.Session.Phase;
import io.timecoin.node.peers.api.ConnectionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds all open connections, and the active one for each authenticated identity. */
final class Sessions {
    private final SortedMap<ConnectionId, Session> all = new TreeMap<>();
    private final SortedMap<NodeId, Session> current = new TreeMap<>();

    void add(Session session) {
        all.put(session.id, session);
    }

    /** Removes the connection. If it was active, its peer is left without an active connection. */
    void remove(Session session) {
        all.remove(session.id);
        session.nodeId().ifPresent(id -> current.remove(id, session));
    }

    void activate(NodeId id, Session session) {
        current.put(id, session);
    }

    Optional<Session> find(ConnectionId id) {
        return Optional.ofNullable(all.get(id));
    }

    /** Returns the active connection to a node. */
    Optional<Session> current(NodeId id) {
        return Optional.ofNullable(current.get(id));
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
        return all.values().stream()
                .filter(session -> session.isOutbound() && session.nonce.equals(nonce))
                .findFirst();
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
}
