package io.timecoin.simulator.actor;

import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.finality.FinalityWire;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.finality.api.PendingView;
import io.timecoin.node.wire.FinalityMessage.FinalityProof;
import io.timecoin.node.wire.FinalityMessage.FinalityProofs;
import io.timecoin.node.wire.FinalityMessage.TransactionApprovals;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.NetworkObserver;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Simulates a faulty voter that leaves twice a mempool of payments one claim short of a quorum, and then completes them
 * all at once, in another order for each node. No node may hold more than its limits, and the voters must not end up
 * waiting for each other's approvals.
 */
public final class WithheldClaims implements NetworkObserver {
    /** As many of the largest real payments fill a block. */
    private static final int PAYMENTS_PER_BLOCK = 4;

    /** Final payments may exceed the mempool's limit by this many blocks. */
    private static final int BACKLOG_BLOCKS = 2;

    /** All the payments fit in half as many of the smallest blocks. */
    private static final int PAID_WITHIN_BLOCKS = 100;

    private static final Duration CLAIMED_WITHIN = Duration.ofMillis(300);
    private static final Duration STEP = Duration.ofMillis(20);
    private static final int WATCHED_STEPS = 50;

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final Spender spender;
    private final PaddedPayer payer;
    private final VirtualNode liar;
    private final Capacity capacity;
    private final long set;
    private final List<Transaction> payments = new ArrayList<>();
    private final Map<Hash, SortedMap<PublicKey, Approval>> claims = new HashMap<>();

    /**
     * @param capacity of the nodes, shrunk so that a few payments fill a block
     */
    public WithheldClaims(
            Simulation simulation,
            VirtualNetwork network,
            Spender spender,
            PaddedPayer payer,
            VirtualNode liar,
            Capacity capacity) {
        this.simulation = simulation;
        this.network = network;
        this.spender = spender;
        this.payer = payer;
        this.liar = liar;
        this.capacity = capacity;
        this.set = liar.disk().membership().number();
    }

    /** Collects the claims, shows them, and waits until all that an honest voter has approved is in a block. */
    public void attack() {
        simulation.observe(this);
        long bytes = capacity.maxBlockBytes() / PAYMENTS_PER_BLOCK;
        for (long i = 0; i < 2 * capacity.mempoolBytes() / bytes; i++) {
            withhold(payer.signConflicts(2, bytes));
        }
        network.run(CLAIMED_WITHIN);
        show(payments.stream().flatMap(payment -> proofOf(payment).stream()).toList());
        for (int step = 0; step < WATCHED_STEPS; step++) {
            network.run(STEP);
            honest().forEach(this::requireWithinLimits);
        }
        network.pollUntilNone(
                network.blockInterval().multipliedBy(PAID_WITHIN_BLOCKS).plusMinutes(1), this::unpaidDebt);
    }

    private void withhold(List<Transaction> conflicts) {
        Transaction payment = conflicts.getFirst();
        List<VirtualNode> voters = new ArrayList<>(honest());
        voters.removeIf(node -> !network.members().contains(node.publicKey()));
        Collections.rotate(voters, payments.size());
        List<VirtualNode> claimers = voters.stream().limit(network.members().quorum() - 1L).toList();
        payments.add(payment);
        claims.put(payment.txid(), new TreeMap<>());
        spender.submit(payment, claimers);
        spender.submit(conflicts.getLast(), network.up().stream().filter(node -> !claimers.contains(node)).toList());
        network.run(STEP);
    }

    @Override
    public void performed(VirtualNode node, NodeEffect effect) {
        if (effect instanceof NodeAction.Send(_, TransactionApprovals sent)
                && sent.set() == set
                && !sent.claims().isEmpty()) {
            keep(new ApprovalBatch(set, sent.txids(), sent.claims(), sent.voter(), sent.signature()));
        }
    }

    private void keep(ApprovalBatch batch) {
        for (int i = 0; i < batch.claims().size(); i++) {
            SortedMap<PublicKey, Approval> kept = claims.get(batch.claims().get(i));
            if (kept != null && !kept.containsKey(batch.voter())) {
                kept.put(batch.voter(), new ApprovalBatch.Entry(batch, batch.txids().size() + i).approval());
            }
        }
    }

    private Optional<FinalityProof> proofOf(Transaction payment) {
        keep(ApprovalBatch.sign(network.chainId(), set, List.of(), List.of(payment.txid()), liar.signer()));
        return Optional.ofNullable(claims.remove(payment.txid()))
                .filter(kept -> kept.size() >= network.members().quorum())
                .map(kept -> new ClaimCertificate(payment.txid(), set, List.copyOf(kept.values())))
                .map(quorum -> FinalityWire.toWire(payment, quorum));
    }

    private void show(List<FinalityProof> proofs) {
        List<VirtualNode> nodes = honest();
        for (int i = 0; i < proofs.size(); i++) {
            for (int to = 0; to < nodes.size(); to++) {
                FinalityProof proof = proofs.get((i + to * proofs.size() / nodes.size()) % proofs.size());
                network.send(liar, nodes.get(to), new FinalityProofs(List.of(proof)));
            }
            network.run(STEP);
            nodes.forEach(this::requireWithinLimits);
        }
        if (proofs.size() == payments.size()) {
            simulation.reached(Situation.WITHHELD_CLAIMS);
        }
    }

    private void requireWithinLimits(VirtualNode node) {
        long held =
                node.isUp()
                        ? payments.stream()
                                .flatMap(payment -> node.core().finality().contents().pending(payment.txid()).stream())
                                .mapToLong(PendingView::bytes)
                                .sum()
                        : 0;
        simulation.require(
                held <= capacity.mempoolBytes() + BACKLOG_BLOCKS * capacity.maxBlockBytes(),
                "%s holds %d bytes of payments whose claims were withheld, beyond its limits".formatted(node, held));
    }

    private Optional<String> unpaidDebt() {
        return payments.stream()
                .filter(payment -> !spender.isInBlock(payment))
                .map(Transaction::txid)
                .filter(txid -> honest().stream().anyMatch(node -> simulation.history().of(node).hasApproved(txid)))
                .findFirst()
                .map("%s is approved, and in no block"::formatted);
    }

    private List<VirtualNode> honest() {
        return network.up().stream().filter(node -> node != liar).toList();
    }
}
