package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.KnownPeer;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.step.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the addresses to keep across restarts: those that a dial has verified, and those that voters gave in their
 * handshakes. Other nodes have a quota of their own, so they cannot displace a voter.
 */
final class KnownPeers {
    /**
     * A voter may have moved, or may announce an address that does not work from here, so only a dial replaces a
     * verified one.
     */
    private record Addresses(Optional<PeerAddress> verified, Optional<PeerAddress> announced) {
        static final Addresses NONE = new Addresses(Optional.empty(), Optional.empty());

        static Addresses verified(PeerAddress address) {
            return new Addresses(Optional.of(address), Optional.empty());
        }

        Addresses withAnnounced(PeerAddress address) {
            return new Addresses(verified, Optional.of(address));
        }

        List<PeerAddress> toList() {
            return Stream.concat(verified.stream(), announced.stream()).distinct().toList();
        }
    }

    private final Step<PeerEffect> out;

    /** Oldest node first. */
    private final Map<NodeId, Addresses> addresses = new LinkedHashMap<>();

    private Set<NodeId> members = Set.of();

    KnownPeers(Step<PeerEffect> out) {
        this.out = out;
    }

    void setMembers(Collection<NodeId> changed) {
        members = Set.copyOf(changed);
    }

    /** Takes over the saved addresses, and offers them to the address book for dialling. */
    void restore(List<KnownPeer> saved, PeerAddressBook book) {
        for (KnownPeer peer : saved) {
            book.onSaved(peer.address(), peer.id());
            // The file does not say whether a node's only address was verified, so it counts as
            // such.
            addresses.merge(
                    peer.id(), Addresses.verified(peer.address()), (first, _) -> first.withAnnounced(peer.address()));
        }
    }

    /** Records the dial address of a ready connection, and saves the list if that changes it. */
    void onContact(Session session, PeerAddress address) {
        if (session.isOutbound()) {
            session.nodeId().ifPresent(id -> update(id, Addresses.verified(address)));
        } else {
            session.nodeId().filter(members::contains).ifPresent(id -> update(id, of(id).withAnnounced(address)));
        }
    }

    private Addresses of(NodeId node) {
        return addresses.getOrDefault(node, Addresses.NONE);
    }

    private void update(NodeId node, Addresses current) {
        if (current.toList().equals(of(node).toList())) {
            addresses.put(node, current);
        } else {
            addresses.remove(node);
            addresses.put(node, current);
            save();
        }
    }

    private void save() {
        List<NodeId> others = addresses.keySet().stream().filter(id -> !members.contains(id)).toList();
        others.reversed().stream().skip(KnownPeer.MAX_NON_VOTERS).forEach(addresses::remove);
        List<KnownPeer> peers = new ArrayList<>();
        addresses.forEach((id, known) -> known.toList().forEach(at -> peers.add(new KnownPeer(id, at))));
        out.add(new PeerEffect.SaveAddresses(List.copyOf(peers)));
    }
}
