package io.timecoin.node.finality.mempool;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.store.BufferedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks up spendable outputs: those in the UTXO set and those of certified transactions. */
public final class SpendableOutputs {
    /** Outputs in one {@link #prefetch}: a few milliseconds of reads, for payments that nothing has checked yet. */
    public static final int MAX_PREFETCHED = 512;

    private final FinalityChain chain;
    private final Mempool mempool;
    private final Orphans orphans;
    private final BufferedStore store;

    public SpendableOutputs(FinalityChain chain, Mempool mempool, Orphans orphans, BufferedStore store) {
        this.chain = chain;
        this.mempool = mempool;
        this.orphans = orphans;
        this.store = store;
    }

    public Optional<Utxo> available(OutPoint outpoint) {
        Optional<Utxo> certified = mempool.certifiedOutput(outpoint);
        return certified.isPresent() ? certified : chain.unspent().find(outpoint);
    }

    /** Reads the confirmed outputs that these payments spend in one batch, which is cheaper than single reads. */
    public void prefetch(List<Transaction> payments) {
        List<OutPoint> inputs = new ArrayList<>();
        for (Transaction payment : payments) {
            if (inputs.size() + payment.spends().size() <= MAX_PREFETCHED) {
                for (OutPoint input : payment.spends()) {
                    if (mempool.find(input.txid()).isEmpty()) {
                        inputs.add(input);
                    }
                }
            }
        }
        chain.unspent().prefetch(inputs);
    }

    /** Whether the first input is still spendable, which proves that no block contains the transaction. */
    public boolean isOutsideBlocks(Transaction transaction) {
        List<OutPoint> spends = transaction.spends();
        return !spends.isEmpty() && available(spends.getFirst()).isPresent();
    }

    /** Whether all inputs of the transaction are available. */
    public boolean areAvailable(Transaction transaction) {
        return transaction.spends().stream().allMatch(spend -> available(spend).isPresent());
    }

    /**
     * Returns an output that is available, or will be once its mempool transaction is certified. Outputs of orphans are
     * excluded, because their inputs are unchecked and anyone can forge them.
     */
    public Optional<Utxo> availableOrPending(OutPoint outpoint) {
        return mempool.uncertifiedOutput(outpoint)
                .filter(_ -> !orphans.contains(outpoint.txid()))
                .or(() -> available(outpoint));
    }

    /** Whether an input of the transaction is neither available nor pending. */
    public boolean hasUnknownInput(Transaction transaction) {
        return transaction.spends().stream().anyMatch(spend -> availableOrPending(spend).isEmpty());
    }

    /** Returns the state of an output, or empty if it does not exist or a block has spent it. */
    public Optional<UtxoState> state(OutPoint outpoint) {
        Optional<PendingTransaction> spender = mempool.spender(outpoint);
        return spender.isPresent()
                ? spender.filter(PendingTransaction::isUnconfirmed)
                        .map(pending -> pending.stateOfInputs(chain.members().size()))
                : available(outpoint).map(_ -> stateOfUnspent(outpoint));
    }

    /** Returns unspent, or locked if a dropped transaction holds the lock; only that one may be resubmitted. */
    public UtxoState stateOfUnspent(OutPoint outpoint) {
        return store.lock(outpoint)
                .<UtxoState>map(lock -> new UtxoState.Locked(lock.txid(), lock.lockedAt()))
                .orElseGet(UtxoState.Unspent::new);
    }
}
