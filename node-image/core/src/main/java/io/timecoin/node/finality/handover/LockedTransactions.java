package io.timecoin.node.finality.handover;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.store.BufferedStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Looks up the transactions for which this node holds locks or a certificate, and that no block has decided. */
public final class LockedTransactions {
    private final BufferedStore store;
    private final Mempool mempool;
    private final Set<Hash> confirmed;

    /** Cached, because every voter requests the report. */
    private Optional<List<Hash>> txids = Optional.empty();

    public LockedTransactions(BufferedStore store, Mempool mempool, Set<Hash> confirmed) {
        this.store = store;
        this.mempool = mempool;
        this.confirmed = confirmed;
    }

    /** Returns the sorted txids. Approvals since the last block may be missing, but never those of an ended set. */
    List<Hash> txids() {
        List<Hash> all = txids.orElseGet(this::readTxids);
        txids = Optional.of(all);
        return all;
    }

    /** Like {@link #txids()}, but includes the latest approvals. Loads one transaction at a time. */
    List<Hash> readTxids() {
        return store.pending().filter(transaction -> !isDecided(transaction)).map(Transaction::txid).sorted().toList();
    }

    /** Returns a transaction that this node has locked, decided or not. */
    Optional<Transaction> find(Hash txid) {
        return mempool.find(txid)
                .filter(PendingTransaction::isLocked)
                .map(PendingTransaction::transaction)
                .or(() -> store.transaction(txid));
    }

    /** Returns a locked transaction that can still be included in a block. */
    Optional<Transaction> findUndecided(Hash txid) {
        return find(txid).filter(transaction -> !isDecided(transaction));
    }

    /** Returns a mempool transaction, locked or not. */
    Optional<Transaction> findInMempool(Hash txid) {
        return mempool.find(txid).map(PendingTransaction::transaction);
    }

    /** Returns an output of a locked or final transaction that can still be included in a block. */
    Optional<Utxo> output(OutPoint outpoint) {
        List<TxOutput> outputs =
                mempool.find(outpoint.txid())
                        .filter(PendingTransaction::isFinal)
                        .map(PendingTransaction::transaction)
                        .or(() -> findUndecided(outpoint.txid()))
                        .map(Transaction::outputs)
                        .orElse(List.of());
        return outpoint.vout() >= 0 && outpoint.vout() < outputs.size()
                ? Optional.of(Utxo.of(outpoint, outputs.get(outpoint.vout())))
                : Optional.empty();
    }

    /** Locks the inputs of a transaction that the handover takes over. */
    void add(Transaction transaction) {
        store.saveLocks(transaction);
        txids = Optional.empty();
    }

    /**
     * Stores a final transaction whose inputs this node has not locked. Reports list it, and the next takeover locks
     * it.
     */
    public void keep(Transaction transaction) {
        if (find(transaction.txid()).isEmpty()) {
            store.savePayment(transaction);
            txids = Optional.empty();
        }
    }

    /** Makes {@link #txids()} read the store again. */
    void refresh() {
        txids = Optional.empty();
    }

    /** Whether the transaction is in a block. */
    boolean isDecided(Hash txid) {
        return confirmed.contains(txid) || store.isInBlock(txid);
    }

    /** Whether a block contains the transaction or spends one of its inputs. */
    boolean isDecided(Transaction transaction) {
        return isDecided(transaction.txid()) || transaction.spends().stream().anyMatch(store::isSpent);
    }

    /** Whether this node has a certificate for the transaction from any set. */
    boolean isFinal(Hash txid) {
        return mempool.find(txid).filter(PendingTransaction::isFinal).isPresent()
                || store.certificate(txid).isPresent();
    }

    /** See {@link BufferedStore#awaitsReapproval}. */
    boolean awaitsReapproval(Hash txid) {
        return find(txid).filter(store::awaitsReapproval).isPresent();
    }

    /** Whether a final mempool transaction spends one of its inputs. */
    boolean hasFinalConflict(Transaction transaction) {
        return mempool.conflicts(transaction.txid(), transaction.spends()).stream()
                .anyMatch(PendingTransaction::isFinal);
    }

    /** Stores the certificate of an ended set, unless it would replace a newer one, which peers may request. */
    void storeOldCertificate(FinalityCertificate old) {
        if (mempool.find(old.txid()).filter(PendingTransaction::isCertified).isEmpty()
                && store.certificate(old.txid()).filter(kept -> kept.set() >= old.set()).isEmpty()) {
            store.saveCertificate(old);
        }
    }
}
