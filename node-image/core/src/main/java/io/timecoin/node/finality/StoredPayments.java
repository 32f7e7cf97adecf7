package io.timecoin.node.finality;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.admission.DustAllowance;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.mempool.AbandonedPayments;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.TopologicalSort;
import io.timecoin.node.finality.store.BufferedStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Selects the locked payments that return to the mempool at a start. The others stay on disk, where they are enforced and reported. */
record StoredPayments(
        FinalityChain chain,
        BufferedStore store,
        Mempool mempool,
        AbandonedPayments abandoned,
        DustAllowance dust) {
    /** Returns the final payments and, as far as they fit, those that can still become final; parents first. */
    List<Transaction> load() {
        Selection live = new Selection();
        store.pending()
                .forEach(transaction -> {
                    long bytes = Bincode.size(transaction);
                    if (DustAllowance.isDust(transaction, bytes) && !isFinal(transaction)) {
                        dust.locked(transaction, bytes);
                    }
                    if (isRecent(transaction) || isFinal(transaction)) {
                        live.add(transaction);
                    } else {
                        abandoned.add(transaction.txid());
                    }
                });
        return TopologicalSort.sort(live.isComplete ? live.taken : finalFirst(live));
    }

    /** Reads the store again, which an ordinary start avoids: looking up every certificate takes long. */
    private List<Transaction> finalFirst(Selection overflowed) {
        overflowed.taken.clear();
        Selection ordered = new Selection();
        store.pending().filter(this::isFinal).forEach(ordered::addFinal);
        store.pending()
                .filter(transaction -> isRecent(transaction) && !isFinal(transaction))
                .forEach(ordered::add);
        return ordered.taken;
    }

    private boolean isFinal(Transaction transaction) {
        return store.certificate(transaction.txid()).isPresent()
                || store.awaitsReapproval(transaction);
    }

    /** Whether it holds its locks and had not expired at the head block. The clock would also count an outage. */
    private boolean isRecent(Transaction transaction) {
        Instant expiredBefore =
                chain.nextSlot().minus(chain.blockInterval()).minus(Rebroadcaster.EXPIRES_AFTER);
        return store.lockedAt(transaction)
                .filter(lockedAt -> !lockedAt.isBefore(expiredBefore))
                .isPresent();
    }

    /** Takes transactions until the mempool is full. */
    private final class Selection {
        final List<Transaction> taken = new ArrayList<>();
        long bytes;
        boolean isComplete = true;

        /** A running node admits final payments beyond the mempool's limits, so a start does too. */
        void addFinal(Transaction transaction) {
            bytes += Bincode.size(transaction);
            taken.add(transaction);
        }

        void add(Transaction transaction) {
            bytes += Bincode.size(transaction);
            isComplete &= mempool.holdsAtStart(taken.size() + 1, bytes);
            if (isComplete) {
                taken.add(transaction);
            }
        }
    }
}
