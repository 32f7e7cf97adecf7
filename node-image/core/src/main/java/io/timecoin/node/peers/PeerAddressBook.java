package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Holds the addresses learned from peers. Addresses that were never reached are evicted before those that were, and
 * failing ones rank last. The last contact with each address is recorded (protocol.md, Reference nodes).
 */
final class PeerAddressBook {
    /**
     * A learned address.
     *
     * @param id the identity of the node at the address, if known
     * @param lastContact time of the last handshake with that peer
     * @param failures number of failed dials since then
     */
    record Entry(PeerAddress address, Optional<NodeId> id, Optional<Instant> lastContact, int failures) {
        /** Orders by fewest failures, then most recent contact, then address. */
        static final Comparator<Entry> BEST_FIRST =
                Comparator.comparingInt(Entry::failures)
                        .thenComparing(entry -> entry.lastContact().orElse(Instant.MIN), Comparator.reverseOrder())
                        .thenComparing(Entry::address);
    }

    private final int capacity;
    private final SortedMap<PeerAddress, Entry> entries = new TreeMap<>();

    PeerAddressBook(int capacity) {
        this.capacity = capacity;
    }

    /** Adds an unverified address that a peer has gossiped. */
    void onGossiped(PeerAddress address) {
        if (entries.containsKey(address)) {
            return;
        }
        if (entries.size() >= capacity && !evictWorst(entry -> entry.failures() > 0)) {
            return;
        }
        entries.put(address, new Entry(address, Optional.empty(), Optional.empty(), 0));
    }

    /** Records a node's signed address, replacing its other addresses and resetting the failure count. */
    void onAnnounced(PeerAddress address, NodeId member) {
        entries.values().removeIf(entry -> entry.id().equals(Optional.of(member)) && !entry.address().equals(address));
        onSaved(address, member);
    }

    /** Records an address at which a node was before this one's restart, beside its other addresses. */
    void onSaved(PeerAddress address, NodeId node) {
        Optional<NodeId> id = Optional.of(node);
        Optional<Entry> before = Optional.ofNullable(entries.remove(address));
        if (entries.size() >= capacity) {
            evictWorst(entry -> true);
        }
        // Claiming another node's address must not hide it: a dial reveals who is really there.
        boolean disputed = before.filter(entry -> !entry.id().equals(id)).isPresent();
        entries.put(
                address, new Entry(address, disputed ? Optional.empty() : id, before.flatMap(Entry::lastContact), 0));
    }

    /** Records a completed handshake with a peer that can be dialled at this address. */
    void onContact(PeerAddress address, Optional<NodeId> id, Instant now) {
        if (!entries.containsKey(address) && entries.size() >= capacity) {
            evictWorst(entry -> true);
        }
        entries.put(address, new Entry(address, id, Optional.of(now), 0));
    }

    /** Records a failed dial. */
    void onFailure(PeerAddress address) {
        entries.computeIfPresent(
                address, (key, entry) -> new Entry(key, entry.id(), entry.lastContact(), entry.failures() + 1));
    }

    /** Returns the matching entry to try first. */
    Optional<Entry> best(Predicate<Entry> qualifies) {
        return entries.values().stream().filter(qualifies).min(Entry.BEST_FIRST);
    }

    /** Returns the matching entries, sorted by address. */
    List<Entry> all(Predicate<Entry> qualifies) {
        return entries.values().stream().filter(qualifies).toList();
    }

    /** Whether a node with this genesis has completed a handshake there; reference nodes prove no genesis. */
    boolean servesChain(PeerAddress address) {
        Entry entry = entries.get(address);
        return entry != null && entry.id().isPresent() && entry.lastContact().isPresent();
    }

    int size() {
        return entries.size();
    }

    private boolean evictWorst(Predicate<Entry> mayGo) {
        Optional<Entry> worst = entries.values().stream().filter(mayGo).max(Entry.BEST_FIRST);
        worst.ifPresent(entry -> entries.remove(entry.address()));
        return worst.isPresent();
    }
}
