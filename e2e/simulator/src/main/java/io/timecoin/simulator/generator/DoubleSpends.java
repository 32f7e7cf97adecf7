package io.timecoin.simulator.generator;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.simulator.actor.FreshPayments;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Splits the nodes between two spends of a coin. A faulty voter approves whatever it likes, and only to some nodes. */
public final class DoubleSpends {
    /** Time for approvals to arrive, and for a node to fetch their payment. */
    private static final Duration CERTIFIED_WITHIN = Duration.ofSeconds(1);

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final Random random;
    private final Spender spender;
    private final FreshPayments fresh;
    private final VirtualNode liar;

    public DoubleSpends(
            Simulation simulation,
            VirtualNetwork network,
            Random random,
            Spender spender,
            FreshPayments fresh,
            Roles roles) {
        this.simulation = simulation;
        this.network = network;
        this.random = random;
        this.spender = spender;
        this.fresh = fresh;
        this.liar = roles.liar();
    }

    /** Gives these nodes the second spend. A faulty voter approves both to about half of all nodes. */
    public void split(Set<VirtualNode> misled) {
        List<Hash> conflicts = spender.split(misled);
        if (liar.isByzantine() && !conflicts.isEmpty()) {
            network.nodes().stream()
                    .filter(_ -> random.nextBoolean())
                    .forEach(node -> network.sendApproval(liar, node, conflicts));
        }
    }

    /**
     * Leaves one spend an approval short of a quorum, which the faulty voter sends to this node alone. Returns whether
     * it is final there.
     */
    public boolean certifyOnlyAt(VirtualNode witness) {
        MemberSet voters = network.members();
        List<VirtualNode> honest =
                network.up().stream()
                        .filter(node -> node != liar && voters.contains(node.publicKey()))
                        .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(honest, random);
        List<VirtualNode> misled = new ArrayList<>(network.nodes());
        // Mostly the witness has locked the conflicting spend, and so cannot lock what it learns to
        // be final.
        boolean isWitnessMisled = random.nextInt(3) > 0;
        if (!isWitnessMisled) {
            misled.remove(witness);
        }
        if (honest.remove(witness)) {
            honest.add(isWitnessMisled ? honest.size() : 0, witness);
        }
        honest.stream().limit(voters.quorum() - 1).forEach(misled::remove);
        List<VirtualNode> others = network.nodes().stream().filter(node -> !misled.contains(node)).toList();
        Hash paid = fresh.submitTo(others, misled).txid();
        network.sendApproval(liar, witness, List.of(paid));
        boolean isFinal = network.runUntil(() -> witness.disk().certified().contains(paid), CERTIFIED_WITHIN);
        if (isFinal) {
            simulation.reached(Situation.LONE_CERTIFICATE);
        }
        return isFinal;
    }
}
