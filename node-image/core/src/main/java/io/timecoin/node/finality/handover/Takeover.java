package io.timecoin.node.finality.handover;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.TransactionVerdict;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoSource;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.ReportedPayment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * The last step of a lock handover: checks the payments that the lock reports list, and locks their inputs. It works in
 * slices, so that a large report neither fills the heap nor blocks the event loop.
 *
 * <p>Only a valid spend locks a coin, because one faulty voter could otherwise freeze any coin by reporting it. A
 * payment with an unknown input waits for its parent. The parent may come later in the same takeover, or in a block
 * that the reporter had and this node lacks.
 */
final class Takeover {
    /** Minimum cost of a step, counted against the bytes of a slice. */
    private static final long STEP_BYTES = 250;

    private final FinalityChain chain;
    private final TransactionRules rules;
    private final LockedTransactions locked;
    private final ReportedPayments reported;
    private final LockConflicts conflicts;

    /** This node's locked transactions that have yet to be offered to the next set. */
    private final Deque<Hash> ownLocks = new ArrayDeque<>();

    /** Parents whose waiting payments need checking, each with the last txid checked. Processed newest first. */
    private final SequencedMap<Hash, Hash> parents = new LinkedHashMap<>();

    Takeover(
            FinalityChain chain,
            TransactionRules rules,
            LockedTransactions locked,
            ReportedPayments reported,
            LockConflicts conflicts) {
        this.chain = chain;
        this.rules = rules;
        this.locked = locked;
        this.reported = reported;
        this.conflicts = conflicts;
    }

    /** Queues all of this node's locks and all reported payments. */
    void begin() {
        ownLocks.clear();
        ownLocks.addAll(locked.txids());
        checkReported();
    }

    /** Queues the reported payments that wait for no parent. */
    void checkReported() {
        onOutputsCreated(ReportedPayment.UNCHECKED);
    }

    /** Queues the payments that wait for this transaction. */
    void onOutputsCreated(Hash txid) {
        if (reported.next(txid, Hash.ZERO).isPresent()) {
            parents.putLast(txid, Hash.ZERO);
        }
    }

    /** Queues a stored payment whose parent arrived just before the last shutdown. */
    void restore(ReportedPayment payment) {
        if (payment.transaction().spends().stream()
                .filter(spend -> spend.txid().equals(payment.awaited()))
                .anyMatch(spend -> output(spend).isPresent())) {
            parents.putLast(payment.awaited(), Hash.ZERO);
        }
    }

    boolean isIdle() {
        return ownLocks.isEmpty() && parents.isEmpty();
    }

    /**
     * Processes the queue until it is empty or {@code bytes} have been processed.
     *
     * @param isApproving as for {@link LockConflicts#take}
     */
    void run(long bytes, boolean isApproving) {
        long left = bytes;
        while (left > 0 && !isIdle()) {
            Optional<Transaction> done = ownLocks.isEmpty() ? checkNext(isApproving) : takeOwn(isApproving);
            left -= Math.max(STEP_BYTES, done.map(Bincode::size).orElse(0L));
        }
        if (isIdle()) {
            conflicts.onIdle();
        }
    }

    private Optional<Transaction> takeOwn(boolean isApproving) {
        Optional<Transaction> own = locked.findUndecided(ownLocks.remove());
        own.ifPresent(transaction -> {
            if (conflicts.take(transaction, isApproving)) {
                // A reported child may have waited since before this node locked it.
                onOutputsCreated(transaction.txid());
            }
        });
        return own;
    }

    private Optional<Transaction> checkNext(boolean isApproving) {
        Map.Entry<Hash, Hash> cursor = parents.pollLastEntry();
        Hash parent = cursor.getKey();
        Optional<Hash> next = reported.next(parent, cursor.getValue());
        next.ifPresent(txid -> parents.putLast(parent, txid));
        Optional<ReportedPayment> waiting =
                next.flatMap(reported::find).filter(payment -> payment.awaited().equals(parent));
        waiting.ifPresent(payment -> check(payment, isApproving));
        return waiting.map(ReportedPayment::transaction);
    }

    private void check(ReportedPayment payment, boolean isApproving) {
        reported.remove(payment);
        Transaction transaction = payment.transaction();
        Map<OutPoint, Utxo> known = new TreeMap<>();
        transaction.spends().forEach(spend -> output(spend).ifPresent(utxo -> known.put(spend, utxo)));
        UtxoSource inputs = spend -> Optional.ofNullable(known.get(spend));
        if (locked.isDecided(transaction) || rules.spendsForeign(transaction, inputs)) {
            return;
        }
        Optional<Hash> unknownParent =
                transaction.spends().stream()
                        .filter(spend -> !known.containsKey(spend))
                        .map(OutPoint::txid)
                        .findFirst();
        if (unknownParent.isPresent()) {
            // If the awaited parent has arrived without this output, the output will never exist.
            unknownParent
                    .filter(parent -> !parent.equals(payment.awaited()))
                    .ifPresent(parent -> reported.add(payment.awaiting(parent)));
        } else if (isValid(transaction, inputs, chain.rules())) {
            take(payment, isApproving);
        } else if (isValid(transaction, inputs, RuleSet.NEWEST)) {
            // The reporter may be past an activation that this node has yet to reach.
            reported.add(payment.awaiting(ReportedPayment.UNCHECKED));
        }
    }

    private void take(ReportedPayment valid, boolean isApproving) {
        if (conflicts.take(valid.transaction(), isApproving)) {
            onOutputsCreated(valid.txid());
        } else if (isApproving) {
            // A report about the current set may already count on it.
            reported.add(valid.awaiting(ReportedPayment.UNCHECKED));
        }
    }

    private boolean isValid(Transaction transaction, UtxoSource inputs, RuleSet ruleSet) {
        return rules.under(ruleSet).checkInputs(transaction, inputs) instanceof TransactionVerdict.Valid;
    }

    private Optional<Utxo> output(OutPoint outpoint) {
        return chain.unspent().find(outpoint).or(() -> locked.output(outpoint));
    }
}
