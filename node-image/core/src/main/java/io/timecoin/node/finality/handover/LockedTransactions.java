package io.timecoin.node.finality.handover;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.finality.mempool.Certificates;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Looks up the transactions for which this node holds locks and that no block has decided. */
public final class LockedTransactions {
    private final FinalityStore stored;
    private final Mempool pool;
    private final Set<Hash> confirmed;
    private final Certificates certificates;

    /** Transactions that were taken over and may not be in the mempool or the store yet. */
    private final Map<Hash, Transaction> unwritten = new TreeMap<>();

    /** Cached, because every voter requests the report. */
    private Optional<List<Hash>> txids = Optional.empty();

    public LockedTransactions(
            FinalityStore stored, Mempool pool, Set<Hash> confirmed, Certificates certificates) {
        this.stored = stored;
        this.pool = pool;
        this.confirmed = confirmed;
        this.certificates = certificates;
    }

    /** Returns the sorted txids. Approvals since the last block may be missing, but never those of an ended set. */
    List<Hash> txids() {
        List<Hash> all = txids.orElseGet(this::readTxids);
        txids = Optional.of(all);
        return all;
    }

    /** Like {@link #txids()}, but includes the latest approvals. Loads one transaction at a time. */
    List<Hash> readTxids() {
        Stream<Transaction> inMemory =
                Stream.concat(
                        unwritten.values().stream(),
                        pool.all().stream()
                                .filter(PendingTransaction::isLocked)
                                .map(PendingTransaction::transaction));
        return Stream.concat(inMemory, stored.pending())
                .filter(transaction -> !isDecided(transaction))
                .map(Transaction::txid)
                .sorted()
                .distinct()
                .toList();
    }

    /** Returns a transaction that this node has locked, decided or not. */
    Optional<Transaction> find(Hash txid) {
        return pool.find(txid)
                .filter(PendingTransaction::isLocked)
                .map(PendingTransaction::transaction)
                .or(() -> Optional.ofNullable(unwritten.get(txid)))
                .or(() -> stored.transaction(txid));
    }

    /** Returns a locked transaction that can still be included in a block. */
    Optional<Transaction> findUndecided(Hash txid) {
        return find(txid).filter(transaction -> !isDecided(transaction));
    }

    /** Returns a mempool transaction, locked or not. */
    Optional<Transaction> findInMempool(Hash txid) {
        return pool.find(txid).map(PendingTransaction::transaction);
    }

    /** Returns an output of a locked or final transaction that can still be included in a block. */
    Optional<Utxo> output(OutPoint outpoint) {
        List<TxOutput> outputs =
                pool.find(outpoint.txid())
                        .filter(PendingTransaction::isFinal)
                        .map(PendingTransaction::transaction)
                        .or(() -> findUndecided(outpoint.txid()))
                        .map(Transaction::outputs)
                        .orElse(List.of());
        return outpoint.vout() >= 0 && outpoint.vout() < outputs.size()
                ? Optional.of(Utxo.of(outpoint, outputs.get(outpoint.vout())))
                : Optional.empty();
    }

    /** Adds a transaction that the handover has just locked. */
    void add(Transaction transaction) {
        unwritten.put(transaction.txid(), transaction);
        txids = Optional.empty();
    }

    void onBlock() {
        txids = Optional.empty();
    }

    boolean hasUnwritten() {
        return !unwritten.isEmpty();
    }

    /** Called once all earlier effects are visible in the store. */
    void onWritten() {
        unwritten.clear();
    }

    /** Whether the transaction is in a block. */
    boolean isDecided(Hash txid) {
        return confirmed.contains(txid) || stored.isInBlock(txid);
    }

    /** Whether a block contains the transaction or spends one of its inputs. */
    boolean isDecided(Transaction transaction) {
        return isDecided(transaction.txid())
                || transaction.spends().stream().anyMatch(stored::isSpent);
    }

    /** Whether this node has a certificate for the transaction from any set. */
    boolean isFinal(Hash txid) {
        return pool.find(txid).filter(PendingTransaction::isFinal).isPresent()
                || certificates.find(txid).isPresent();
    }

    /** Whether a final mempool transaction spends one of its inputs. */
    boolean hasFinalConflict(Transaction transaction) {
        return pool.conflicts(transaction.txid(), transaction.spends()).stream()
                .anyMatch(PendingTransaction::isFinal);
    }

    /** Stores the certificate of an ended set, unless it would replace a newer one, which peers may request. */
    void storeOldCertificate(FinalityCertificate old) {
        if (pool.find(old.txid()).filter(PendingTransaction::isCertified).isEmpty()
                && certificates
                        .find(old.txid())
                        .filter(kept -> kept.set() >= old.set())
                        .isEmpty()) {
            certificates.store(old);
        }
    }
}
