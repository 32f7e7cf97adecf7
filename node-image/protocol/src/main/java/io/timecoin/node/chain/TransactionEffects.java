package io.timecoin.node.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes the changes that transactions apply to the UTXO set. */
public final class TransactionEffects {
    private TransactionEffects() {}

    /** Returns a transaction's changes: first the spent outputs, then the created ones. */
    static List<UtxoChange> of(Transaction transaction, List<Utxo> spent) {
        List<UtxoChange> changes = new ArrayList<>();
        for (Utxo utxo : spent) {
            changes.add(new UtxoChange.Spent(utxo));
        }
        for (Utxo utxo : Utxo.createdBy(transaction)) {
            changes.add(new UtxoChange.Created(utxo));
        }
        return changes;
    }

    /**
     * Returns a transaction's changes, without validating it.
     *
     * @return empty if an input is missing
     */
    public static Optional<List<UtxoChange>> of(Transaction transaction, UtxoSource unspent) {
        List<Utxo> spent = new ArrayList<>();
        for (OutPoint outpoint : transaction.spends()) {
            Optional<Utxo> utxo = unspent.find(outpoint);
            if (utxo.isEmpty()) {
                return Optional.empty();
            }
            spent.add(utxo.get());
        }
        return Optional.of(of(transaction, spent));
    }

    /**
     * Returns the changes of a whole block, without validating it.
     *
     * @return empty if an input is missing
     */
    public static Optional<List<UtxoChange>> of(Block block, UtxoSource unspent) {
        UtxoOverlay after = new UtxoOverlay(unspent);
        List<UtxoChange> changes = new ArrayList<>();
        for (Transaction transaction : block.transactions()) {
            Optional<List<UtxoChange>> own = of(transaction, after);
            if (own.isEmpty()) {
                return Optional.empty();
            }
            after.apply(own.get());
            changes.addAll(own.get());
        }
        return Optional.of(changes);
    }
}
