package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.DialTarget.State;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.peers.api.PeersSnapshot.MissingPeer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Holds the addresses that this node wants to connect to, and answers what is known about them: which are configured,
 * whose they are and whether they work. Only the {@link Dialer} changes them.
 */
final class DialTargets {
    private final SortedMap<PeerAddress, DialTarget> targets = new TreeMap<>();
    private final Predicate<NodeId> connected;

    /**
     * Creates an empty set.
     *
     * @param connected whether a node has an active connection
     */
    DialTargets(Predicate<NodeId> connected) {
        this.connected = connected;
    }

    /** Adds the target, in place of any other at its address. */
    void put(DialTarget target) {
        targets.put(target.address(), target);
    }

    void remove(PeerAddress address) {
        targets.remove(address);
    }

    /** Removes the configured targets, and returns them. */
    SortedMap<PeerAddress, DialTarget> removeConfigured() {
        SortedMap<PeerAddress, DialTarget> removed = new TreeMap<>();
        configuredTargets().forEach(target -> removed.put(target.address(), target));
        targets.keySet().removeAll(removed.keySet());
        return removed;
    }

    /** Returns all targets, sorted by address. */
    Stream<DialTarget> all() {
        return targets.values().stream();
    }

    boolean contains(PeerAddress address) {
        return targets.containsKey(address);
    }

    Optional<DialTarget> find(PeerAddress address) {
        return Optional.ofNullable(targets.get(address));
    }

    /** Returns the targets that a connection serves: the dialled one, and all others of its peer. */
    Stream<DialTarget> of(Session session) {
        Predicate<DialTarget> dialled = target -> session.isOutbound() && target.address().equals(session.remote);
        Optional<NodeId> node = session.nodeId();
        return all().filter(target -> dialled.test(target) || node.filter(target::belongsTo).isPresent());
    }

    /** Returns the reason of the first configured peer that refused its last dial. */
    Optional<PeerReport.RefusedByPeer> refusal() {
        return configuredTargets()
                .filter(target -> target.isFailing)
                .flatMap(target -> target.refusal.stream())
                .findFirst();
    }

    /** Whether the address is configured without an identity, so that a reference node may answer. */
    boolean allowsReferenceNode(PeerAddress address) {
        return isConfigured(address) && expected(address).isEmpty();
    }

    /** Returns the identity configured for the address. */
    Optional<NodeId> expected(PeerAddress address) {
        return find(address).flatMap(target -> target.peer.id());
    }

    boolean isConfigured(PeerAddress address) {
        return find(address).filter(target -> target.configured).isPresent();
    }

    /** Whether the address did not work when it was last used. */
    boolean isFailing(PeerAddress address) {
        return find(address).filter(target -> target.isFailing).isPresent();
    }

    /** Whether the node is not connected, and its connection or a dial has failed. */
    boolean isDown(NodeId node) {
        return !connected.test(node) && all().anyMatch(target -> target.isFailing && target.belongsTo(node));
    }

    boolean hasConfigured() {
        return all().anyMatch(target -> target.configured);
    }

    /** Returns the configured peer that a connection belongs to. */
    Optional<ConfiguredPeer> configured(Session session) {
        return of(session).filter(target -> target.configured).map(target -> target.peer).findFirst();
    }

    /** Returns the matching configured addresses that are not failing, sorted. */
    List<PeerAddress> workingConfigured(Predicate<DialTarget> which) {
        return configuredTargets().filter(target -> !target.isFailing).filter(which).map(DialTarget::address).toList();
    }

    List<MissingPeer> missing() {
        return configuredTargets()
                .filter(target -> target.isPending() || target.state == State.DIALLING)
                .filter(target -> target.id.filter(connected).isEmpty())
                .map(target -> new MissingPeer(target.peer, target.failures, target.lastFailure))
                .toList();
    }

    /** Whether this is the address at which its peer was reached last or, if it never was, its configured one. */
    boolean isBestAddress(DialTarget target) {
        return all().filter(other -> other.id.equals(target.id))
                .max(
                        Comparator.comparing((DialTarget other) -> other.lastReached)
                                .thenComparing(other -> other.configured))
                .equals(Optional.of(target));
    }

    private Stream<DialTarget> configuredTargets() {
        return all().filter(target -> target.configured);
    }
}
