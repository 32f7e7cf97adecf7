package io.timecoin.tools.simulation;

import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import java.time.Duration;
import java.util.List;

/** An owner who signs one valid spend of each coin, and whose coins therefore never freeze, whatever a voter reports. */
final class HonestOwner {
    /** A lock handover, a few rebroadcasts and the longest rounds fit in. */
    static final Duration FINAL_WITHIN = Duration.ofSeconds(60);

    private final VirtualNetwork network;
    private final Spender spender;
    private final Transaction first;
    private final Transaction second;

    /** Takes a coin of the spender, and plans a payment and one that spends its output. */
    HonestOwner(VirtualNetwork network, Spender spender) {
        this.network = network;
        this.spender = spender;
        this.first = spender.pay();
        this.second = spender.payAfter(first);
    }

    /** What a faulty voter can report: the owner's refused attempt at the first payment, and a forgery of the second. */
    List<Transaction> baitFor(VirtualNode liar) {
        return List.of(
                spender.withoutFee(first),
                SpendProof.sign(network.genesis().hash(), second, liar.signer()));
    }

    /** Makes both payments, and requires that they become final. */
    void pay(Simulation simulation) {
        for (Transaction payment : List.of(first, second)) {
            spender.insist(payment, () -> isFinal(payment));
            simulation.within(
                    network,
                    FINAL_WITHIN,
                    () -> isFinal(payment),
                    "an honest owner's coin can be spent");
        }
    }

    private boolean isFinal(Transaction payment) {
        return network.up().stream()
                .anyMatch(node -> node.disk().certified().contains(payment.txid()));
    }
}
