package io.timecoin.simulator.check;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityNotice;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.finality.approval.ApprovalProbe;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.FinalityMessage.TransactionApprovals;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualDisk;
import io.timecoin.simulator.network.VirtualNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Checks the safety of payments in every run (finality.md), at the step that breaks it. Two final spends of a coin take several faults at
 * once, so it also checks each rule that prevents them.
 */
final class PaymentChecker implements NetworkObserver {
    private record Spend(long set, OutPoint output) {}

    /** What a node has done since it got its disk. */
    private static final class History {
        final Map<Hash, Transaction> locked = new HashMap<>();
        final Map<Spend, Hash> approved = new HashMap<>();

        /** The payments that its current process has announced as confirmed. */
        final Set<Hash> confirmed = new HashSet<>();

        /** Its head, as of the last write that was checked. */
        long height;
    }

    private final Map<VirtualDisk, History> histories = new HashMap<>();
    private final Map<OutPoint, Hash> finalSpends = new HashMap<>();
    private final Set<Hash> inBlocks = new HashSet<>();

    /** The final payments that are in no block yet, each with the first voter set that certified it. */
    private final Map<Hash, Long> outsideBlocks = new TreeMap<>();

    /** The proposed blocks that spend an output twice. */
    private final Set<Hash> doubleSpending = new HashSet<>();

    /** A recovery goes beyond the fault tolerance, and gives up what only the lost voters knew. */
    private boolean hasRecovered;

    @Override
    public void started(VirtualNode node) {
        historyOf(node).confirmed.clear();
        historyOf(node).height = node.disk().head().height();
        node.disk().load().finality().pending().forEach(payment -> locked(node, payment));
    }

    @Override
    public void beforeEvent(VirtualNode node, NodeEvent event) {
        if (event instanceof NodeEvent.Peers(PeerEvent.MessageReceived(_, BlockProposal proposal))
                && spendsTwice(proposal.block())) {
            doubleSpending.add(proposal.block().hash());
        }
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        switch (effect) {
            case Write.Lock(Transaction payment, _) -> locked(node, payment);
            case Write.SaveCertificate(var certificate)
                    when !inBlocks.contains(certificate.txid()) ->
                    outsideBlocks.merge(certificate.txid(), certificate.set(), Math::min);
            case Write.Adopted(long set) when !hasRecovered -> checkTakeover(node, set);
            case Write.Commit commit -> committed(node, commit.block());
            case NodeAction.Send(_, TransactionApprovals approvals)
                    when approvals.voter().equals(node.signer().publicKey()) ->
                    approvals.txids().stream()
                            .filter(txid -> !txid.equals(ApprovalProbe.TXID))
                            .forEach(txid -> checkApproval(node, approvals.set(), txid));
            case NodeAction.Send(_, BlockVote vote)
                    when doubleSpending.contains(vote.blockHash())
                            && vote.voter().equals(node.signer().publicKey().toHex()) ->
                    throw new Violation(
                            "%s votes for a block at height %d that spends an output twice"
                                    .formatted(node, vote.height()));
            case NodeAction.Notify(FinalityNotice notice) -> announced(node, notice);
            case Write _,
                    NodeAction _,
                    NodeEffect.Arm _,
                    NodeEffect.Restart _,
                    NodeEffect.Stop _ -> {}
        }
    }

    private void locked(VirtualNode node, Transaction payment) {
        historyOf(node).locked.put(payment.txid(), payment);
    }

    /** A voter persists its locks before it sends an approval, and approves one spend of a coin in a voter set. */
    private void checkApproval(VirtualNode node, long set, Hash txid) {
        History history = historyOf(node);
        Transaction payment = history.locked.get(txid);
        if (payment == null) {
            throw new Violation(
                    "%s approves %s before its locks are on disk".formatted(node, txid));
        }
        for (OutPoint output : payment.spends()) {
            Hash first = history.approved.putIfAbsent(new Spend(set, output), txid);
            if (first != null && !first.equals(txid)) {
                throw new Violation("%s approves %s and its rival %s".formatted(node, first, txid));
            }
        }
    }

    /** After a takeover, a node has locked every payment that an earlier set made final, unless it lacks the parent. */
    private void checkTakeover(VirtualNode node, long set) {
        FinalityStore store = node.disk().load().finality();
        outsideBlocks.forEach((txid, certifiedIn) -> {
            boolean awaitsParent =
                    store.reportedPayment(txid)
                            .map(ReportedPayment::awaited)
                            .filter(parent -> !parent.equals(ReportedPayment.UNCHECKED))
                            .filter(parent -> lacks(node, parent))
                            .isPresent();
            if (certifiedIn < set && !awaitsParent && store.transaction(txid).isEmpty()) {
                throw new Violation(
                        "%s completes the lock handover to set %d without %s, which set %d made final"
                                .formatted(node, set, txid, certifiedIn));
            }
        });
    }

    /** The disk already holds the rest of the batch that is being checked, so a lock or block from that rest does not count. */
    private boolean lacks(VirtualNode node, Hash parent) {
        FinalityStore store = node.disk().load().finality();
        History history = historyOf(node);
        boolean isLocked =
                history.locked.containsKey(parent) && store.transaction(parent).isPresent();
        boolean isInLaterBlock =
                LongStream.rangeClosed(history.height + 1, node.disk().head().height())
                        .mapToObj(node::block)
                        .flatMap(Optional::stream)
                        .flatMap(block -> block.block().transactions().stream())
                        .anyMatch(payment -> payment.txid().equals(parent));
        return !isLocked && (isInLaterBlock || !store.isInBlock(parent));
    }

    /** A block spends each output once and holds only final payments, which queries then stop listing as pending. */
    private void committed(VirtualNode node, CertifiedBlock block) {
        historyOf(node).height = block.height();
        if (block.certificate().round() == RecoveryId.ROUND) {
            hasRecovered = true;
            return;
        }
        if (spendsTwice(block.block())) {
            throw new Violation("block %d spends an output twice".formatted(block.height()));
        }
        List<Transaction> transactions = block.block().transactions();
        for (Transaction payment : transactions.subList(1, transactions.size())) {
            Hash txid = payment.txid();
            if (inBlocks.add(txid) && outsideBlocks.remove(txid) == null) {
                throw new Violation(
                        "block %d holds %s, which is not final".formatted(block.height(), txid));
            }
            if (node.core().finality().contents().pending(txid).isPresent()) {
                throw new Violation(
                        "%s lists %s of block %d as pending".formatted(node, txid, block.height()));
            }
        }
    }

    private static boolean spendsTwice(Block block) {
        List<OutPoint> spent =
                block.transactions().stream()
                        .flatMap(payment -> payment.spends().stream())
                        .toList();
        return Set.copyOf(spent).size() < spent.size();
    }

    private void announced(VirtualNode node, FinalityNotice notice) {
        Set<Hash> confirmed = historyOf(node).confirmed;
        switch (notice) {
            case FinalityNotice.Accepted(Transaction payment)
                    when confirmed.contains(payment.txid()) ->
                    throw new Violation(
                            "%s admits %s again after its block".formatted(node, payment.txid()));
            case FinalityNotice.Confirmed(Transaction payment, _) -> confirmed.add(payment.txid());
            case FinalityNotice.Finalized(Transaction payment, _, _) when !hasRecovered ->
                    checkNoRivalIsFinal(payment);
            case FinalityNotice.Accepted _,
                    FinalityNotice.Finalized _,
                    FinalityNotice.Dropped _,
                    FinalityNotice.OutputChanged _ -> {}
        }
    }

    private void checkNoRivalIsFinal(Transaction payment) {
        for (OutPoint output : payment.spends()) {
            Hash first = finalSpends.putIfAbsent(output, payment.txid());
            if (first != null && !first.equals(payment.txid())) {
                throw new Violation(
                        "%s and its rival %s are both final".formatted(first, payment.txid()));
            }
        }
    }

    private History historyOf(VirtualNode node) {
        return histories.computeIfAbsent(node.disk(), _ -> new History());
    }
}
