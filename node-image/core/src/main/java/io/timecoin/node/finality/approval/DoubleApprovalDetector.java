package io.timecoin.node.finality.approval;

import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence;
import io.timecoin.node.evidence.Evidence.ApprovedSpend;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.step.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects masternodes that approve two transactions spending the same output. Approvals contain only txids, so the
 * conflict becomes visible when the second transaction arrives.
 */
public final class DoubleApprovalDetector {
    private final Mempool mempool;
    private final EarlyApprovals early;
    private final BufferedStore store;
    private final Step<FinalityEffect> step;

    /** Voters already reported in this set; the same transaction can arrive repeatedly. */
    private final Set<PublicKey> convicted = new TreeSet<>();

    public DoubleApprovalDetector(
            Mempool mempool, EarlyApprovals early, BufferedStore store, Step<FinalityEffect> step) {
        this.mempool = mempool;
        this.early = early;
        this.store = store;
        this.step = step;
    }

    /** Checks the approvals of a new transaction against those of conflicting mempool transactions. */
    public void check(Transaction transaction, Hash txid) {
        List<ApprovalBatch.Entry> approvals = early.of(txid);
        if (approvals.isEmpty()) {
            return;
        }
        for (PendingTransaction conflicting : mempool.conflicts(txid, transaction.spends())) {
            Optional<FinalityCertificate> certificate = store.certificate(conflicting.txid());
            for (ApprovalBatch.Entry entry : approvals) {
                PublicKey voter = entry.batch().voter();
                long set = entry.batch().set();
                conflicting
                        .approvalOf(voter)
                        .or(() ->
                                certificate.filter(kept -> kept.set() == set).flatMap(kept -> approvalOf(voter, kept)))
                        .filter(_ -> convicted.add(voter))
                        .ifPresent(first -> reportEvidence(conflicting, first, transaction, entry));
            }
        }
    }

    /** Starts a new voter set, which may approve transactions that the previous one did not. */
    public void beginSet() {
        convicted.clear();
    }

    private static Optional<Approval> approvalOf(PublicKey voter, FinalityCertificate certificate) {
        return certificate.approvals().stream().filter(approval -> approval.voter().equals(voter)).findFirst();
    }

    private void reportEvidence(
            PendingTransaction conflicting, Approval first, Transaction transaction, ApprovalBatch.Entry second) {
        OutPoint output =
                transaction.spends().stream()
                        .filter(spend -> mempool.spender(spend).equals(Optional.of(conflicting)))
                        .findFirst()
                        .orElseThrow();
        long set = second.batch().set();
        step.add(
                new FinalityEffect.FoundEvidence(
                        new Evidence.TwoApprovals(
                                first.voter(),
                                output,
                                spend(conflicting.transaction(), set, first),
                                spend(transaction, set, second.approval()))));
    }

    private static ApprovedSpend spend(Transaction transaction, long set, Approval approval) {
        return new ApprovedSpend(transaction, new FinalityCertificate(transaction.txid(), set, List.of(approval)));
    }
}
