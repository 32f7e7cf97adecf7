package io.timecoin.node.sync;

import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.step.BoundedMap;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Tracks the peers that serve blocks: their heights, their requests and their faults, which survive reconnection. */
final class SyncPeers {
    /** Maximum number of disconnected peers whose faults are remembered: more than a node has connections. */
    private static final int MAX_DISCONNECTED_PEERS = 256;

    /** In the order of their turns. */
    private final SequencedMap<ConnectionId, SyncPeer> peers = new LinkedHashMap<>();

    private final Map<NodeId, SyncPeer> disconnected = new BoundedMap<>(MAX_DISCONNECTED_PEERS);

    void add(ConnectionId id, NodeId node, boolean member) {
        SyncPeer before = disconnected.get(node);
        peers.put(id, before == null ? SyncPeer.connected(node, member) : before.reconnected(member));
    }

    /**
     * Removes the peer and returns whether it was known. Leaving a request open again is a fault, or reconnecting would
     * evade every timeout.
     */
    boolean remove(ConnectionId id) {
        SyncPeer gone = peers.remove(id);
        if (gone == null) {
            return false;
        }
        boolean evades = gone.request().isPresent() && gone.mayAnswerLate();
        SyncPeer kept = evades ? gone.abandoned().demoted() : gone.abandoned();
        disconnected.remove(kept.node());
        if (kept.faults() > 0 || kept.mayAnswerLate()) {
            disconnected.put(kept.node(), kept);
        }
        return true;
    }

    /** Updates the peer and returns whether it is known. */
    boolean update(ConnectionId id, UnaryOperator<SyncPeer> change) {
        return peers.computeIfPresent(id, (_, known) -> change.apply(known)) != null;
    }

    /** Lets all other peers with as few faults have their turn first. */
    void moveToBack(ConnectionId id) {
        find(id).ifPresent(peer -> peers.putLast(id, peer));
    }

    void membersChanged(Set<NodeId> members) {
        peers.replaceAll((_, peer) -> peer.inNextSet(members.contains(peer.node())));
    }

    Optional<SyncPeer> find(ConnectionId id) {
        return Optional.ofNullable(peers.get(id));
    }

    List<ConnectionId> ids(Predicate<SyncPeer> which) {
        return peers.entrySet().stream().filter(entry -> which.test(entry.getValue())).map(Map.Entry::getKey).toList();
    }

    Stream<PeerChain> chains() {
        return peers.values().stream().map(SyncPeer::chain);
    }

    Stream<PeerChain> chainsOfMembers() {
        return peers.values().stream().filter(SyncPeer::member).map(SyncPeer::chain);
    }

    /** Whether more than half of the peers have reported their height. */
    boolean haveMostAnswered() {
        return 2 * chains().filter(PeerChain::answered).count() > peers.size();
    }

    /** Returns the matching idle peer with the fewest faults, and among equals the one whose turn it is. */
    Optional<ConnectionId> idle(Predicate<SyncPeer> fits) {
        return peers.entrySet().stream()
                .filter(entry -> entry.getValue().request().isEmpty())
                .filter(entry -> fits.test(entry.getValue()))
                .min(Comparator.comparingInt(entry -> entry.getValue().faults()))
                .map(Map.Entry::getKey);
    }

    /** Whether the block is assigned to some peer. */
    boolean isRequested(long height) {
        return peers.values().stream().anyMatch(peer -> peer.isAssigned(height));
    }

    long openRequests() {
        return peers.values().stream().filter(peer -> peer.request().isPresent()).count();
    }

    /** Counts the voters that have reported their height. */
    long answeredMembers() {
        return peers.values().stream().filter(peer -> peer.member() && peer.chain().answered()).count();
    }

    Optional<BlockRange> requestOf(ConnectionId id) {
        return find(id).flatMap(SyncPeer::request).map(SyncPeer.Request::range);
    }

    int faultsOf(ConnectionId id) {
        return find(id).map(SyncPeer::faults).orElse(0);
    }

    boolean mayAnswerLate(ConnectionId id) {
        return find(id).filter(SyncPeer::mayAnswerLate).isPresent();
    }
}
