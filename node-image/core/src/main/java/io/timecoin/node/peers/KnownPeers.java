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
import java.util.Set;

/**
 * Selects the addresses to keep across restarts: those that a dial has verified, and those that voters gave in their
 * handshakes. Other nodes have a quota of their own, so they cannot displace a voter.
 */
final class KnownPeers {
    private final Step<PeerEffect> out;

    /**
     * Oldest node first. Each has one or two addresses, and only a dial replaces the first. An announced address is
     * kept beside it, because the voter may have moved, or may announce one that does not work from here.
     */
    private final Map<NodeId, List<PeerAddress>> addresses = new LinkedHashMap<>();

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
            if (addresses.containsKey(peer.id())) {
                book.onGossiped(peer.address());
            } else {
                book.onAnnounced(peer.address(), peer.id());
            }
            addresses.put(peer.id(), withUnverified(peer.id(), peer.address()));
        }
    }

    /** Records the dial address of a ready connection, and saves the list if that changes it. */
    void onContact(Session session, PeerAddress address) {
        if (session.isOutbound()) {
            session.nodeId().ifPresent(id -> update(id, List.of(address)));
        } else {
            session.nodeId()
                    .filter(members::contains)
                    .ifPresent(id -> update(id, withUnverified(id, address)));
        }
    }

    private List<PeerAddress> withUnverified(NodeId node, PeerAddress address) {
        PeerAddress first = addresses.getOrDefault(node, List.of(address)).getFirst();
        return first.equals(address) ? List.of(first) : List.of(first, address);
    }

    private void update(NodeId node, List<PeerAddress> current) {
        if (!current.equals(addresses.get(node))) {
            addresses.remove(node);
            addresses.put(node, current);
            save();
        }
    }

    private void save() {
        List<NodeId> others =
                addresses.keySet().stream().filter(id -> !members.contains(id)).toList();
        others.reversed().stream().skip(KnownPeer.MAX_NON_VOTERS).forEach(addresses::remove);
        List<KnownPeer> peers = new ArrayList<>();
        addresses.forEach((id, known) -> known.forEach(at -> peers.add(new KnownPeer(id, at))));
        out.add(new PeerEffect.SaveAddresses(List.copyOf(peers)));
    }
}
