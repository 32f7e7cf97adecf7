package io.timecoin.node.finality.handover;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.store.BufferedStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds this voter's debts among any number of forgotten or dead payments, whose reads would outlast the rounds of the
 * activation.
 *
 * <p>It lists the payments that the last scan did not forget, and those that have been stored since. It need not list a
 * payment whose parent is in no block: the lock on that parent's output leads to it. So the descendants of a payment
 * that is forgotten, or has lost to a rival, are never read either.
 */
final class DebtIndex {
    /** More than a mempool holds, and several times what one block does. A listing takes up to 7 MB of heap. */
    static final int MAX_PAYMENTS = 65_536;

    private static final class Listing {
        final Set<Hash> txids = new LinkedHashSet<>();
        boolean isTruncated;

        void add(Hash txid) {
            if (txids.size() < MAX_PAYMENTS) {
                txids.add(txid);
            } else {
                isTruncated |= !txids.contains(txid);
            }
        }
    }

    private final FinalityChain chain;
    private final BufferedStore store;
    private Listing scanning = new Listing();
    private Optional<Listing> scanned = Optional.empty();

    DebtIndex(FinalityChain chain, BufferedStore store) {
        this.chain = chain;
        this.store = store;
    }

    /** Makes it incomplete until a new scan has ended. */
    void clear() {
        scanned = Optional.empty();
        scanning = new Listing();
    }

    void beginScan() {
        scanning = new Listing();
    }

    void endScan() {
        scanned = Optional.of(scanning);
    }

    /** Whether {@link #debts} finds every debt. */
    boolean isComplete() {
        return scanned.filter(listing -> !listing.isTruncated).isPresent();
    }

    /** Notes a payment that may be a debt. */
    void add(Transaction payment) {
        if (payment.spends().stream().noneMatch(coin -> leadsTo(coin, payment))) {
            list(payment.txid());
        }
    }

    private boolean leadsTo(OutPoint coin, Transaction payment) {
        return chain.unspent().find(coin).isEmpty() && holderOf(coin).equals(Optional.of(payment.txid()));
    }

    /** Like {@link #add}, without a read. */
    void list(Hash txid) {
        scanning.add(txid);
        scanned.ifPresent(listing -> listing.add(txid));
    }

    /** Replaces the payments of a block with their children. */
    void committed(Block block) {
        block.transactions().stream().flatMap(this::childrenOf).forEach(this::list);
        for (Transaction payment : block.transactions()) {
            scanning.txids.remove(payment.txid());
            scanned.ifPresent(listing -> listing.txids.remove(payment.txid()));
        }
    }

    /**
     * Lazily returns the debts. The index must be {@linkplain #isComplete complete}.
     *
     * @param proposed payments whose children count, even if they are no debts themselves
     * @param debt returns the payment with a txid, if it is a debt
     */
    Stream<Transaction> debts(List<Transaction> proposed, Function<Hash, Optional<Transaction>> debt) {
        Set<Hash> seen = new LinkedHashSet<>(scanned.orElseThrow().txids);
        store.unwrittenPayments().forEach(seen::add);
        proposed.stream().flatMap(this::childrenOf).forEach(seen::add);
        Deque<Hash> open = new ArrayDeque<>(seen);
        return Stream.generate(() -> nextDebt(open, seen, debt)).takeWhile(Optional::isPresent).map(Optional::get);
    }

    private Optional<Transaction> nextDebt(
            Deque<Hash> open, Set<Hash> seen, Function<Hash, Optional<Transaction>> debt) {
        Optional<Transaction> next = Optional.empty();
        while (next.isEmpty() && !open.isEmpty()) {
            next = debt.apply(open.remove());
        }
        next.stream().flatMap(this::childrenOf).filter(seen::add).forEach(open::add);
        return next;
    }

    private Stream<Hash> childrenOf(Transaction parent) {
        return IntStream.range(0, parent.outputs().size())
                .mapToObj(index -> holderOf(new OutPoint(parent.txid(), index)))
                .flatMap(Optional::stream);
    }

    private Optional<Hash> holderOf(OutPoint coin) {
        return store.lock(coin).map(OutputLock::txid);
    }
}
