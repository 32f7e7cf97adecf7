package io.timecoin.node.finality.pool;

import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.pool.PendingState.Certified;
import io.timecoin.node.finality.pool.PendingState.Promise;
import io.timecoin.node.finality.pool.PendingState.Proof;
import io.timecoin.node.finality.pool.PendingState.Valid;
import io.timecoin.node.finality.pool.PendingState.Waiting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A transaction that is in no block yet, with its {@link PendingState} and what was said to it. Its signatures hold. */
public final class PendingTransaction {
    private final Transaction transaction;
    private final Hash txid;
    private final long bytes;
    private final PublicKey owner;
    private final Instant arrivedAt;

    /** Only until they make a certificate: each holds on to its whole batch. */
    private final NavigableMap<PublicKey, ApprovalBatch.Entry> approvals = new TreeMap<>();

    /** The masternodes that have approved it in the current set, as {@link Pool} numbers them. */
    private final BitSet voters = new BitSet();

    private boolean isCertificateStored;
    private PendingState state = Waiting.NEW;
    private Promise promise = Promise.NONE;
    private Instant sentAt;
    private Instant shownAt;
    private Optional<FinalityCertificate> shown = Optional.empty();

    public PendingTransaction(Transaction transaction, Hash txid, Instant arrivedAt) {
        this.transaction = transaction;
        this.txid = txid;
        this.bytes = Bincode.size(transaction);
        this.owner =
                SpendProof.parse(transaction.inputs().getFirst().scriptSig()).orElseThrow().key();
        this.arrivedAt = arrivedAt;
        this.sentAt = arrivedAt;
        this.shownAt = arrivedAt;
    }

    public Transaction transaction() {
        return transaction;
    }

    public Hash txid() {
        return txid;
    }

    /** Of its binary form. */
    public long bytes() {
        return bytes;
    }

    /** The key of its first input: whose share of the pool it takes. */
    PublicKey owner() {
        return owner;
    }

    public Instant arrivedAt() {
        return arrivedAt;
    }

    public PendingState state() {
        return state;
    }

    /**
     * Something has happened to it.
     *
     * @param next what a transition of {@link #state} gives
     */
    public void become(PendingState next) {
        state = next;
    }

    public boolean isCertified() {
        return state instanceof Certified;
    }

    /** Whether a quorum of any set has approved it. */
    public boolean isFinal() {
        return state.proof().isPresent();
    }

    /** A quorum of the current set has approved it. The caller stores the certificate. */
    public void certify(Valid valid, FinalityCertificate certificate, Instant now) {
        state = valid.certified(new Proof(certificate.approvals().size(), now));
        approvals.clear();
        shown = Optional.empty();
    }

    /** Whether the store had its certificate of the current set when it entered the mempool. */
    public boolean isCertificateStored() {
        return isCertificateStored;
    }

    /** Units of 10^-8 TIME; 0 while something that it spends is not there. */
    public long fee() {
        return switch (state) {
            case Waiting _ -> 0;
            case Valid valid -> valid.fee();
            case Certified certified -> certified.fee();
        };
    }

    /** Whether this node has approved it in the current set. */
    public boolean isApproved() {
        return promise == Promise.APPROVED;
    }

    /** Whether this node has locked its inputs for it, in any set. */
    public boolean isLocked() {
        return promise != Promise.NONE;
    }

    public void approve() {
        promise = Promise.APPROVED;
    }

    /** The store has its locks, but does not say in which set it was approved. */
    public void restoreLock() {
        if (promise == Promise.NONE) {
            promise = Promise.LOCKED;
        }
    }

    /** Another set approves from now on; what was said in the one before counts no more. */
    void beginSet() {
        approvals.clear();
        voters.clear();
        isCertificateStored = false;
        shown = Optional.empty();
        promise = promise.inNextSet();
        state = state.inNextSet();
    }

    /**
     * A certificate that this node had kept.
     *
     * @param counts whether it is one of the current set: others count in no block
     */
    public void remember(FinalityCertificate proof, boolean counts) {
        state = new Waiting(Optional.of(new Proof(proof.approvals().size(), arrivedAt)));
        isCertificateStored = counts;
        if (counts) {
            show(proof);
        }
    }

    /** When own approval or the transaction itself was sent last. */
    public Instant sentAt() {
        return sentAt;
    }

    public void sent(Instant now) {
        sentAt = now;
    }

    /** When its certificate was last shown to others, if it was. */
    public Instant shownAt() {
        return shownAt;
    }

    public void shownAt(Instant now) {
        shownAt = now;
    }

    /** Counts an approval; a voter counts once. */
    void count(ApprovalBatch.Entry approval, int voterNumber) {
        voters.set(voterNumber);
        if (!isCertified()) {
            approvals.putIfAbsent(approval.batch().voter(), approval);
        }
    }

    /** A masternode's approval in the current set, until the transaction is certified. */
    public Optional<Approval> approvalOf(PublicKey voter) {
        return Optional.ofNullable(approvals.get(voter)).map(ApprovalBatch.Entry::approval);
    }

    public int votes() {
        return Math.max(voters.cardinality(), state.proof().map(Proof::approvals).orElse(0));
    }

    /** A peer has shown this certificate. */
    public void show(FinalityCertificate proof) {
        shown = Optional.of(proof);
    }

    /** The certificate that was shown, or one of the approvals counted, if they are a quorum. */
    public Optional<FinalityCertificate> proof(long set, int quorum) {
        if (shown.isPresent() || approvals.size() < quorum) {
            return shown;
        }
        List<Approval> counted = new ArrayList<>(quorum);
        Iterator<ApprovalBatch.Entry> entries = approvals.values().iterator();
        while (counted.size() < quorum) {
            counted.add(entries.next().approval());
        }
        return Optional.of(new FinalityCertificate(txid, set, counted));
    }

    /** The state of the outputs that it spends. */
    public UtxoState stateOfInputs(int masternodes) {
        Optional<Proof> proof = state.proof();
        return proof.isPresent()
                ? new UtxoState.SpentFinalized(txid, proof.get().since().getEpochSecond(), votes())
                : new UtxoState.SpentPending(
                        txid, votes(), masternodes, arrivedAt.getEpochSecond());
    }
}
