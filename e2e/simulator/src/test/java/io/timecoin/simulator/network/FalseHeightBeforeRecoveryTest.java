package io.timecoin.simulator.network;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.recovery.RecoveryPlan;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.simulator.actor.SurvivorGroup;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A node that awaits a recovery cannot verify heights, and must not believe a false one afterwards (consensus.md,
 * Withheld blocks).
 */
class FalseHeightBeforeRecoveryTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final long FAR = 1_000_000;

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4);

    @Test
    void aFullNodeBecomesReadyWhileTheLiarIsConnected() {
        List<VirtualNode> voters = List.copyOf(network.nodes());
        VirtualNode full = network.add(network.keys().signer("full"));
        VirtualNode liar = network.add(network.keys().signer("liar"));
        network.nodes().forEach(VirtualNode::exemptFromLiveness);
        network.startAll();
        network.await(SOON, () -> network.reached(3), "three blocks");
        List.of(voters.get(2), voters.get(3), full).forEach(VirtualNode::crash);
        network.run(Duration.ofSeconds(5));
        RecoveryPlan plan = new SurvivorGroup(simulation, network, voters.subList(0, 2)).recover();
        SurvivorGroup.accept(liar, plan);
        SurvivorGroup.accept(full, plan);
        ChainStatus lie = farAhead(liar.block(1).orElseThrow().certificate());
        liar.corrupt((message, connection) ->
                message instanceof ChainStatus && network.links().connection(liar, full).equals(Optional.of(connection))
                        ? List.of(lie)
                        : List.of(message));

        // The lie must arrive before the recovery's block does.
        network.partition(Set.of(liar, full));
        List.of(liar, full).stream().filter(node -> !node.isUp()).forEach(network::start);

        network.await(SOON, () -> full.status().sync().target() == FAR, "it hears the lie");
        network.heal();
        network.poll(SOON, () -> full.status().readiness().ready(), "it is ready");
    }

    private static ChainStatus farAhead(CommitCertificate real) {
        CommitCertificate bogus =
                new CommitCertificate(FAR, real.round(), real.block(), real.utxo(), real.signatures());
        return new ChainStatus(FAR, real.block(), Optional.of(ConsensusWire.toWire(bogus)), Optional.of(FAR));
    }
}
