package io.timecoin.node.finality.pool;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.finality.api.FinalityChain;
import java.util.List;
import java.util.Optional;

/** The outputs that transactions may spend: those of the chain, and those of certified transactions. */
public final class Outputs {
    private final FinalityChain chain;
    private final Pool pool;
    private final Locks locks;

    public Outputs(FinalityChain chain, Pool pool, Locks locks) {
        this.chain = chain;
        this.pool = pool;
        this.locks = locks;
    }

    public Optional<Utxo> available(OutPoint outpoint) {
        Optional<Utxo> certified = pool.certifiedOutput(outpoint);
        return certified.isPresent() ? certified : chain.unspent().find(outpoint);
    }

    /** True only if no block carries the transaction: its first input can still be spent. */
    public boolean isOutsideBlocks(Transaction transaction) {
        List<OutPoint> spends = transaction.spends();
        return !spends.isEmpty() && available(spends.getFirst()).isPresent();
    }

    /** Whether everything that the transaction spends is there. */
    public boolean areAvailable(Transaction transaction) {
        return transaction.spends().stream().allMatch(spend -> available(spend).isPresent());
    }

    /** Whether everything that it spends is there, or will be when its transaction is certified. */
    public boolean arePromised(List<OutPoint> outpoints) {
        return outpoints.stream()
                .allMatch(outpoint ->
                        available(outpoint).isPresent() || pool.find(outpoint.txid()).isPresent());
    }

    /** The state of an output that exists and is in no block's inputs; nothing for others. */
    public Optional<UtxoState> state(OutPoint outpoint) {
        Optional<UtxoState> spent =
                pool.spender(outpoint)
                        .map(spender -> spender.stateOfInputs(chain.members().size()));
        return spent.or(() -> available(outpoint).map(_ -> stateOfUnspent(outpoint)));
    }

    /** Locked where this node has promised it to a transaction that is gone: only the same one may come again. */
    public UtxoState stateOfUnspent(OutPoint outpoint) {
        return locks.find(outpoint)
                .<UtxoState>map(lock -> new UtxoState.Locked(lock.txid(), lock.lockedAt()))
                .orElseGet(UtxoState.Unspent::new);
    }
}
