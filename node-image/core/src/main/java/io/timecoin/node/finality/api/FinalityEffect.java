package io.timecoin.node.finality.api;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An effect that {@code Finality} returns. Effects must be performed in order. */
public sealed interface FinalityEffect {
    /**
     * Claim every input of the transaction in this voter set. The claims must be on disk before any later effect.
     *
     * @param at Unix time in seconds
     */
    record Claim(Transaction transaction, long set, long at) implements FinalityEffect {}

    /**
     * Persist the transaction as a debt of this voter set, in place of any claims on its inputs.
     *
     * @param at Unix time in seconds
     * @param claims empty if it is final, or a recovery or rewind carries it
     */
    record Owe(Transaction transaction, long set, long at, Optional<ClaimCertificate> claims)
            implements FinalityEffect {}

    /** Delete a claimed payment that a rival has displaced. Its locks on other coins stay. */
    record DeletePayment(Hash txid) implements FinalityEffect {}

    /** Store that the owner of a locked payment's coin has signed another spend of it. */
    record KeepRival(Hash txid, Hash rival) implements FinalityEffect {}

    /** Persist the pause before any later effect. */
    record Pause(ClosingPause pause) implements FinalityEffect {}

    /** Delete all stored payments, because a closing block has ended their locks. */
    record ForgetPayments() implements FinalityEffect {}

    /** Broadcast the claims on which this node has approved a payment that is not final. */
    record ShowClaims(Transaction transaction, ClaimCertificate claims) implements FinalityEffect {}

    /**
     * Lock every input of the transaction under rule sets 1 to 3. The locks must be on disk before any later effect.
     *
     * @param lockedAt Unix time in seconds
     */
    record Lock(Transaction transaction, long lockedAt) implements FinalityEffect {}

    /**
     * Store an output as contested, locking out all transactions: it is unclear which one the previous set approved.
     *
     * @param lockedAt Unix time in seconds
     */
    record Contest(OutPoint outpoint, long lockedAt) implements FinalityEffect {}

    /** Persist, together with the preceding locks, that the lock handover for this set is complete. */
    record Adopted(long set) implements FinalityEffect {}

    /** Persist that {@link FinalityStore#adoptedBeforeRepair} no longer applies. */
    record RepairEnded() implements FinalityEffect {}

    /**
     * Delete {@link FinalityStore#certificatesBeforeRepair}, and {@link FinalityStore#repaired} too if the chain is on
     * another branch.
     */
    record RepairChecked(boolean isSameBranch) implements FinalityEffect {}

    /** Persist a final transaction without locking its inputs. */
    record KeepPayment(Transaction transaction) implements FinalityEffect {}

    /** Persist a reported payment. */
    record KeepReported(ReportedPayment payment) implements FinalityEffect {}

    /** Delete the reported payment that is waiting for this parent. */
    record DeleteReported(Hash txid, Hash awaited) implements FinalityEffect {}

    /** Delete all reported payments. */
    record ClearReported() implements FinalityEffect {}

    /** Broadcast this node's lock report for an ended set. */
    record Report(LockReport report) implements FinalityEffect {}

    /** Request all masternodes' lock reports for an ended set. */
    record AskReports(long set) implements FinalityEffect {}

    /** Persist the certificate. */
    record Keep(FinalityCertificate certificate) implements FinalityEffect {}

    /** Persist and report evidence that a masternode approved two transactions that spend the same output. */
    record FoundEvidence(Evidence evidence) implements FinalityEffect {}

    /**
     * Log that a reported payment, checked after the lock handover, spends an output that this node has locked for
     * another.
     */
    record LateConflict(Hash reported, Hash locked) implements FinalityEffect {}

    /** Send the transaction to all peers. */
    record Relay(Transaction transaction) implements FinalityEffect {}

    /** Broadcast a certificate, because it is possible that no masternode has it. */
    record Show(Transaction transaction, FinalityCertificate certificate) implements FinalityEffect {}

    /** Broadcast this node's approvals and claims. */
    record Approve(ApprovalBatch batch) implements FinalityEffect {}

    /** Request transactions and their certificates from these masternodes. */
    record Ask(List<Hash> txids, List<PublicKey> from) implements FinalityEffect {
        public Ask {
            txids = List.copyOf(txids);
            from = List.copyOf(from);
        }
    }

    /** Send a client the result of its submission. */
    record Answer(long ticket, SubmissionOutcome outcome) implements FinalityEffect {}

    /** Notify subscribers. */
    record Notify(FinalityNotice notice) implements FinalityEffect {}

    /** Schedule {@link FinalityEvent.TimerFired} after this delay. */
    record Arm(FinalityTimer timer, Duration after) implements FinalityEffect {}
}
