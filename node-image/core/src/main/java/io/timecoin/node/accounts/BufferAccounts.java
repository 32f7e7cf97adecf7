package io.timecoin.node.accounts;

import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import io.timecoin.node.wire.Message;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Charges the unverified messages that wait in the node's buffers to their senders. A full account loses its own oldest
 * messages, which an honest sender resends, so it never keeps the node from reading anything.
 *
 * <p>Heap that a sender does not use is a reserve for the others. When that runs out, the largest account gives way.
 * The pool counts as one account, within which the largest sender gives way.
 */
public final class BufferAccounts {
    /** The heap of all buffered messages together. */
    public static final long TOTAL_BYTES = 24L << 20;

    /** What the current leader may hold before its account counts as large: a full block. */
    static final long LEADER_BYTES = 12L << 20;

    /**
     * The signatures in the messages of one voter, or of the pool. They are all checked in one step when they are due.
     */
    public static final int SIGNATURES = 128;

    /** A buffered message, or what was derived from it. */
    public static final class Held<T> {
        private final ConnectionId from;
        private final T value;
        private final long bytes;
        private final int signatures;
        private final Set<Held<T>> buffer;

        private Held(ConnectionId from, T value, Message message, Set<Held<T>> buffer) {
            this.from = from;
            this.value = value;
            this.bytes = Footprint.of(message);
            this.signatures = signaturesOf(message);
            this.buffer = buffer;
        }

        public ConnectionId from() {
            return from;
        }

        public T value() {
            return value;
        }
    }

    /** A list whose elements are charged to their senders, and may be evicted whenever any buffer gets another. */
    public final class Buffer<T> {
        private final Set<Held<T>> elements = new LinkedHashSet<>();

        private Buffer() {}

        /** Adds an element that keeps this message. */
        public void add(ConnectionId from, T value, Message message) {
            Held<T> held = new Held<>(from, value, message, elements);
            elements.add(held);
            charge(held);
        }

        public boolean isEmpty() {
            return elements.isEmpty();
        }

        /** Returns a copy of the elements, oldest first. */
        public List<Held<T>> all() {
            return List.copyOf(elements);
        }

        /** Removes and returns the matching elements, oldest first. */
        public List<Held<T>> take(Predicate<Held<T>> which) {
            List<Held<T>> taken = elements.stream().filter(which).toList();
            taken.forEach(BufferAccounts.this::release);
            return taken;
        }
    }

    private static final class Account {
        final SequencedSet<Held<?>> held = new LinkedHashSet<>();
        long bytes;
        int signatures;
    }

    private final Predicate<ConnectionId> isVoter;
    private final Predicate<ConnectionId> isLeader;
    private final SortedMap<ConnectionId, Account> accounts = new TreeMap<>();
    private long total;

    /**
     * @param isVoter whether a connection is the one of a voter
     * @param isLeader whether that voter leads the round that this node is in
     */
    public BufferAccounts(Predicate<ConnectionId> isVoter, Predicate<ConnectionId> isLeader) {
        this.isVoter = isVoter;
        this.isLeader = isLeader;
    }

    public <T> Buffer<T> newBuffer() {
        return new Buffer<>();
    }

    private void charge(Held<?> held) {
        // A voter that reconnects has left its earlier messages in the pool.
        if (!accounts.containsKey(held.from)) {
            limitSignatures(pool());
        }
        Account account = accounts.computeIfAbsent(held.from, _ -> new Account());
        account.held.add(held);
        account.bytes += held.bytes;
        account.signatures += held.signatures;
        total += held.bytes;
        limitSignatures(isVoter.test(held.from) ? List.of(account) : pool());
        while (total > TOTAL_BYTES) {
            evictFrom(largest());
        }
    }

    private void limitSignatures(List<Account> sharers) {
        while (sharers.stream().mapToInt(one -> one.signatures).sum() > SIGNATURES) {
            evictFrom(Collections.max(sharers, Comparator.comparingInt(one -> one.signatures)));
        }
    }

    private static int signaturesOf(Message message) {
        return switch (message) {
            case BlockCommit certificate -> Math.max(1, certificate.signatures().size());
            case BlockProposal proposal ->
                    1 + proposal.extension().map(given -> given.justification().size()).orElse(0);
            case CompactProposal compact -> signaturesOf(compact.outline());
            case Message _ -> 1;
        };
    }

    private Account largest() {
        List<Account> pool = pool();
        Optional<Account> largest = pool.stream().max(Comparator.comparingLong(one -> one.bytes));
        long most = pool.stream().mapToLong(one -> one.bytes).sum();
        for (Map.Entry<ConnectionId, Account> entry : accounts.entrySet()) {
            long bytes = entry.getValue().bytes - (isLeader.test(entry.getKey()) ? LEADER_BYTES : 0);
            if (bytes > most) {
                most = bytes;
                largest = Optional.of(entry.getValue());
            }
        }
        return largest.orElseThrow();
    }

    private List<Account> pool() {
        return accounts.entrySet().stream()
                .filter(entry -> !isVoter.test(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private void evictFrom(Account account) {
        release(account.held.getFirst());
    }

    private void release(Held<?> held) {
        Account account = Objects.requireNonNull(accounts.get(held.from));
        held.buffer.remove(held);
        account.held.remove(held);
        account.bytes -= held.bytes;
        account.signatures -= held.signatures;
        total -= held.bytes;
        if (account.held.isEmpty()) {
            accounts.remove(held.from);
        }
    }
}
