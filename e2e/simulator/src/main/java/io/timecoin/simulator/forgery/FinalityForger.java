package io.timecoin.simulator.forgery;

import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.finality.FinalityWire;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.wire.FinalityMessage;
import io.timecoin.node.wire.FinalityMessage.FinalityProofs;
import io.timecoin.node.wire.FinalityMessage.LockReports;
import io.timecoin.node.wire.FinalityMessage.TransactionApprovals;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.simulator.network.VirtualNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Approves conflicting spends, forges approvals and finality certificates, and sends lock reports with a payment too
 * few or too many.
 */
final class FinalityForger {
    private final VirtualNode node;
    private final Hash chainId;
    private final Forgeries forgeries;
    private final Supplier<List<Transaction>> unpublished;
    private final List<Transaction> payments = new ArrayList<>();

    /** The newest approval of each payment by each voter, in whatever set. */
    private final Map<Hash, SortedMap<PublicKey, ApprovalBatch.Entry>> approvals = new HashMap<>();

    FinalityForger(VirtualNode node, Hash chainId, Forgeries forgeries, Supplier<List<Transaction>> unpublished) {
        this.node = node;
        this.chainId = chainId;
        this.forgeries = forgeries;
        this.unpublished = unpublished;
    }

    /** Collects payments and approvals. Those that lack a quorum are resent, so the latest are mostly such. */
    void seen(Message message) {
        if (message instanceof TransactionBroadcast(Transaction payment)) {
            payments.add(payment);
        } else if (message instanceof TransactionApprovals given) {
            ApprovalBatch batch = new ApprovalBatch(given.set(), given.txids(), given.voter(), given.signature());
            for (int i = 0; i < given.txids().size(); i++) {
                approvals
                        .computeIfAbsent(given.txids().get(i), _ -> new TreeMap<>())
                        .put(given.voter(), new ApprovalBatch.Entry(batch, i));
            }
        }
    }

    /** Returns the messages that a peer receives instead of the honest one. */
    List<Message> tamper(FinalityMessage honest) {
        return switch (honest) {
            case TransactionApprovals own when !payments.isEmpty() && forgeries.oneIn(4) ->
                    Stream.concat(Stream.of(own), beside(own.set()).stream()).toList();
            case LockReports own when own.parts() == 1 -> report(own.set(), own.txids());
            case FinalityMessage _ -> List.of(honest);
        };
    }

    private List<Message> beside(long set) {
        Transaction payment = forgeries.any(payments.subList(payments.size() / 2, payments.size()));
        return switch (forgeries.random().nextInt(5)) {
            case 0 -> List.of(FinalityWire.toWire(approve(payment, set, node.signer())));
            case 1 -> List.of(FinalityWire.toWire(approve(payment, set, forgeries.wrongSigner())));
            case 2 -> report(set, List.of());
            case 3 -> List.of(certificate(payment, Math.max(0, set - 1)));
            default -> List.of(certificate(payment, set));
        };
    }

    private ApprovalBatch approve(Transaction payment, long set, Signer signer) {
        return ApprovalBatch.sign(chainId, set, List.of(payment.txid()), signer);
    }

    /** Sometimes its own approval really completes the quorum, and then for this peer alone. */
    private Message certificate(Transaction payment, long set) {
        Function<Signer, Approval> sign =
                signer -> new ApprovalBatch.Entry(approve(payment, set, signer), 0).approval();
        List<Approval> genuine =
                Stream.concat(
                                Stream.of(sign.apply(node.signer())),
                                approvals.getOrDefault(payment.txid(), Collections.emptySortedMap()).values().stream()
                                        .map(ApprovalBatch.Entry::approval))
                        .toList();
        List<Approval> shown = forgeries.oneIn(3) ? genuine : forgeries.nearQuorum(genuine, sign);
        return new FinalityProofs(
                List.of(
                        FinalityWire.toWire(
                                payment, Optional.of(new FinalityCertificate(payment.txid(), set, shown)))));
    }

    private List<Message> report(long set, List<Hash> locked) {
        List<Transaction> added = unpublished.get().stream().filter(_ -> forgeries.oneIn(2)).toList();
        List<Hash> txids =
                Stream.concat(locked.stream().filter(_ -> !forgeries.oneIn(4)), added.stream().map(Transaction::txid))
                        .toList();
        List<LockReport> parts =
                new ArrayList<>(LockReport.sign(chainId, set, txids, forgeries.oneIn(2), node.signer()));
        parts.addAll(LockReport.sign(chainId, set, List.of(), forgeries.oneIn(2), forgeries.wrongSigner()));
        return Stream.<Message>concat(
                        parts.stream().map(FinalityWire::toWire), added.stream().map(TransactionBroadcast::new))
                .toList();
    }
}
