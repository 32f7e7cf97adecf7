package io.timecoin.node.chain;

import io.timecoin.node.chain.BlockVerdict.Invalid;
import io.timecoin.node.chain.BlockVerdict.Violation;
import io.timecoin.node.crypto.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Validates the transactions after a block's coinbase in order, a slice at a time. Each may spend earlier ones'
 * outputs.
 */
final class BlockSpends {
    private final TransactionRules rules;
    private final List<Transaction> transactions;
    private final UtxoSource before;
    private final KnownPayments known;
    private final IntPredicate isSummed;

    private final List<UtxoChange> changes = new ArrayList<>();
    private final Merkle txids = new Merkle();

    /** The validated transactions by ID, and the outputs that they spend. */
    private final Map<Hash, Transaction> validated;

    private final Set<OutPoint> spent;
    private UtxoAccumulator accumulator;
    private long fees;

    /** The index in the block of the first transaction that is not validated yet. */
    private int next = 1;

    /**
     * @param unspent the UTXO set before the block
     * @param accumulator the accumulator of that set
     */
    BlockSpends(
            TransactionRules rules, Block block, UtxoSource unspent, UtxoAccumulator accumulator, KnownPayments known) {
        this.rules = rules;
        this.transactions = block.transactions();
        this.before = unspent;
        this.validated = LinkedHashMap.newLinkedHashMap(transactions.size());
        this.spent = LinkedHashSet.newLinkedHashSet(transactions.size());
        this.known = known;
        KnownPayments.PartialSum summed = known.sumOf(block);
        this.accumulator = accumulator.plus(summed.sum());
        this.isSummed = summed.includes();
        txids.add(transactions.getFirst().txid());
    }

    /** Validates transactions until they have {@code limit} inputs and outputs, and returns the violation, if any. */
    Optional<Invalid> advance(int limit) {
        List<Transaction> slice = transactions.subList(next, endOfSlice(limit));
        prefetchInputs(slice);
        UtxoSource unspent = this::find;
        List<UtxoChange> unsummed = new ArrayList<>();
        for (Transaction transaction : slice) {
            TransactionVerdict verdict =
                    known.isChecked(transaction.txid())
                            ? rules.checkFunds(transaction, unspent)
                            : rules.check(transaction, unspent);
            switch (verdict) {
                case TransactionVerdict.Invalid(var code, String sentence) -> {
                    return Optional.of(
                            new Invalid(
                                    Violation.INVALID_TRANSACTION,
                                    "%s: %s: %s".formatted(transaction.txid(), code, sentence)));
                }
                case TransactionVerdict.Valid(List<Utxo> inputs, long fee) -> {
                    List<UtxoChange> own = TransactionEffects.of(transaction, inputs);
                    validated.put(transaction.txid(), transaction);
                    inputs.forEach(input -> spent.add(input.outpoint()));
                    changes.addAll(own);
                    txids.add(transaction.txid());
                    if (!isSummed.test(next++)) {
                        unsummed.addAll(own);
                    }
                    fees = Math.addExact(fees, fee);
                }
            }
        }
        accumulator = accumulator.apply(unsummed);
        return Optional.empty();
    }

    private void prefetchInputs(List<Transaction> slice) {
        List<OutPoint> inputs = new ArrayList<>();
        for (Transaction transaction : slice) {
            for (OutPoint input : transaction.spends()) {
                if (!validated.containsKey(input.txid())) {
                    inputs.add(input);
                }
            }
        }
        before.prefetch(inputs);
    }

    /** Looks up an output in the UTXO set after the validated transactions. */
    private Optional<Utxo> find(OutPoint outpoint) {
        if (spent.contains(outpoint)) {
            return Optional.empty();
        }
        Transaction parent = validated.get(outpoint.txid());
        if (parent == null) {
            return before.find(outpoint);
        }
        return Integer.compareUnsigned(outpoint.vout(), parent.outputs().size()) < 0
                ? Optional.of(Utxo.of(outpoint, parent.outputs().get(outpoint.vout())))
                : Optional.empty();
    }

    private int endOfSlice(int limit) {
        int end = next;
        long taken = 0;
        while (end < transactions.size() && taken < limit) {
            Transaction transaction = transactions.get(end++);
            taken += (long) transaction.inputs().size() + transaction.outputs().size();
        }
        return end;
    }

    /** Whether every transaction was found valid. */
    boolean isComplete() {
        return next == transactions.size();
    }

    /** Returns the changes of the validated transactions, in order. */
    List<UtxoChange> changes() {
        return changes;
    }

    /** Returns the accumulator after {@link #changes}, once {@link #isComplete}. */
    UtxoAccumulator accumulator() {
        return accumulator;
    }

    /** Returns the Merkle root of the block's transactions, once {@link #isComplete}. */
    Hash merkleRoot() {
        return txids.root();
    }

    /** Returns the fees of the validated transactions, in units of 10^-8 TIME. */
    long fees() {
        return fees;
    }
}
