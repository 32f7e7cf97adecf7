package io.timecoin.node.finality.api;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import java.util.Optional;
import java.util.stream.Stream;

/** What a node has stored of transactions that are in no block yet. What was stored last may be missing still. */
public interface FinalityStore {
    /** The transaction for which this node has locked an output. */
    Optional<OutputLock> lock(OutPoint outpoint);

    /** The certificate of a transaction, also of those in blocks. */
    Optional<FinalityCertificate> certificate(Hash txid);

    /** The same for a transaction that is known to be in no block, which may cost less. */
    default Optional<FinalityCertificate> pendingCertificate(Hash txid) {
        return certificate(txid);
    }

    /** Transactions for which this node holds locks and that are in no block, read as the stream is consumed. */
    Stream<Transaction> pending();

    /** A transaction for which this node holds locks and that is in no block. */
    Optional<Transaction> transaction(Hash txid);

    /** A payment that a lock report names and that is not locked. */
    Optional<ReportedPayment> reportedPayment(Hash txid);

    /** All of those, read as the stream is consumed. */
    Stream<ReportedPayment> reportedPayments();

    /** The lowest txid above {@code after} of a reported payment that awaits this parent. */
    Optional<Hash> nextReported(Hash awaited, Hash after);

    /** Whether the transaction is in a block. */
    boolean isInBlock(Hash txid);

    /** Whether a transaction in a block spends the output. */
    boolean isSpent(OutPoint outpoint);

    /** The number of the set whose locks were taken over last, 0 for that of the genesis. */
    long adopted();

    /** The last height at which the key approves no payments, because its earlier locks are lost; 0 for none. */
    long abstainsThrough();
}
