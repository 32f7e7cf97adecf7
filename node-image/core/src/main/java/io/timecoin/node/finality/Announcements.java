package io.timecoin.node.finality;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityNotice;
import io.timecoin.node.finality.pool.Outputs;
import io.timecoin.node.finality.pool.PendingTransaction;
import io.timecoin.node.step.Step;

/** Notifies subscribers of state changes of transactions and of the outputs they spend and create. */
final class Announcements {
    private final FinalityChain chain;
    private final Outputs outputs;
    private final Step<FinalityEffect> step;

    Announcements(FinalityChain chain, Outputs outputs, Step<FinalityEffect> step) {
        this.chain = chain;
        this.outputs = outputs;
        this.step = step;
    }

    void accepted(PendingTransaction pending) {
        tell(new FinalityNotice.Accepted(pending.transaction()));
        tellInputs(pending);
    }

    void finalized(PendingTransaction pending) {
        tell(
                new FinalityNotice.Finalized(
                        pending.transaction(), pending.votes(), chain.members().size()));
        tellInputs(pending);
        for (Utxo utxo : Utxo.createdBy(pending.transaction())) {
            tell(utxo.outpoint(), new UtxoState.Unspent(), pending.transaction());
        }
    }

    void confirmed(Transaction transaction, Block block) {
        tell(new FinalityNotice.Confirmed(transaction, block.height()));
        UtxoState spent =
                new UtxoState.Confirmed(
                        transaction.txid(), block.height(), block.header().timestamp());
        tellInputs(transaction, spent);
    }

    /** Reports that the transaction was dropped from the mempool, and the resulting state of its inputs. */
    void dropped(PendingTransaction pending, String reason) {
        tell(new FinalityNotice.Dropped(pending.transaction(), reason));
        for (OutPoint outpoint : pending.transaction().spends()) {
            outputs.available(outpoint)
                    .ifPresent(_ ->
                            tell(
                                    outpoint,
                                    outputs.stateOfUnspent(outpoint),
                                    pending.transaction()));
        }
    }

    private void tellInputs(PendingTransaction pending) {
        tellInputs(pending.transaction(), pending.stateOfInputs(chain.members().size()));
    }

    private void tellInputs(Transaction transaction, UtxoState state) {
        for (OutPoint outpoint : transaction.spends()) {
            tell(outpoint, state, transaction);
        }
    }

    private void tell(OutPoint outpoint, UtxoState state, Transaction cause) {
        tell(new FinalityNotice.OutputChanged(outpoint, state, cause));
    }

    private void tell(FinalityNotice notice) {
        step.add(new FinalityEffect.Notify(notice));
    }
}
