package io.timecoin.simulator.forgery;

import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.finality.FinalityWire;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.wire.FinalityMessage.FinalityProofs;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Simulates somebody who has bought the keys of former voters, and certifies payments in the sets of which those were a
 * quorum.
 */
public final class FormerKeys {
    private final Simulation simulation;
    private final VirtualNetwork network;
    private final Random random;
    private final List<Signer> bought = new ArrayList<>();

    public FormerKeys(Simulation simulation, VirtualNetwork network, Random random) {
        this.simulation = simulation;
        this.network = network;
        this.random = random;
    }

    /** Takes the key of a node that is gone for good. */
    public void buy(VirtualNode former) {
        bought.add(former.signer());
    }

    /**
     * Shows a certificate of a new payment to every node that knows its set to be over. A node that is still in that
     * set, or in the next, has to believe it.
     *
     * @param unsent signs a payment that no node has seen
     */
    public void showCertificate(Supplier<Transaction> unsent) {
        Membership current = network.highest().disk().membership();
        List<Long> sets =
                LongStream.range(current.number() - current.earlier().size(), current.number() - 1)
                        .filter(set ->
                                current.setOf(set)
                                        .filter(voters -> keysOf(voters).size() >= voters.quorum())
                                        .isPresent())
                        .boxed()
                        .toList();
        if (sets.isEmpty()) {
            return;
        }
        long set = sets.get(random.nextInt(sets.size()));
        Message shown = certify(unsent.get(), set, keysOf(current.setOf(set).orElseThrow()));
        network.up().stream()
                .filter(node -> node.disk().membership().number() > set + 1)
                .forEach(node -> network.sendFromAnyPeer(node, shown));
        simulation.reached(Situation.CERTIFICATE_OF_FORMER_VOTERS);
    }

    private List<Signer> keysOf(MemberSet voters) {
        return bought.stream().filter(key -> voters.contains(key.publicKey())).toList();
    }

    private Message certify(Transaction payment, long set, List<Signer> keys) {
        List<Approval> approvals = new ArrayList<>();
        for (Signer key : keys) {
            simulation.history().voided().add(key.publicKey(), payment.txid(), set);
            ApprovalBatch batch = ApprovalBatch.sign(network.chainId(), set, List.of(payment.txid()), key);
            approvals.add(new ApprovalBatch.Entry(batch, 0).approval());
        }
        FinalityCertificate certificate = new FinalityCertificate(payment.txid(), set, approvals);
        return new FinalityProofs(List.of(FinalityWire.toWire(payment, Optional.of(certificate))));
    }
}
