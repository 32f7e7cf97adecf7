package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.certificate.recovery.RecoverySignature;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.simulator.actor.SurvivorGroup;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A node that casts no votes gets no certificate in reply, and must not wait ten minutes for the block after the one
 * that it missed.
 */
class MissedBlockTest {
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration SOON = Duration.ofSeconds(30);

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4, INTERVAL, List.of());

    @Test
    void aFullNodeFetchesIt() {
        VirtualNode node = network.add(network.keys().signer("shop"));
        network.startAll();
        network.await(SOON, () -> network.reached(1), "the first block");

        missAndFetchTheSecondBlock(node);
    }

    @Test
    void anAbstainingVoterFetchesIt() {
        VirtualNode node = network.node(0);
        network.startAll();
        network.run(SOON);
        node.crash();
        simulation.loseDisk(node);
        network.start(node);
        network.await(SOON, () -> node.status().readiness().abstention().isPresent(), "it abstains");

        missAndFetchTheSecondBlock(node);
    }

    @Test
    void aVoterWithoutARecordAsksAgainForHeightsThatWereLost() {
        VirtualNode node = network.node(0);
        network.startAll();
        network.run(SOON);
        node.crash();
        simulation.loseDisk(node);
        network.conditions().drop(new MessageLoss(MessageLoss.Kind.DECISIONS, Set.of(node)));
        network.start(node);
        network.run(SOON);
        assertThat(node.height()).isZero();

        network.conditions().stopDropping();

        network.await(SOON, () -> node.height() == 1, "it has the block");
    }

    /** Until it has heard a quorum, a voter lets no other stop. */
    @Test
    void aVotingVoterAsksAgainForHeightsThatWereLost() {
        VirtualNetwork quick = simulation.network(4);
        VirtualNode leaving = quick.node(1);
        quick.startAll();
        quick.run(SOON);
        quick.conditions().drop((_, to, message) -> to == quick.node(0) && message instanceof ChainStatus);
        quick.nodes().subList(1, 4).forEach(quick::restart);
        quick.run(SOON);
        quick.conditions().stopDropping();

        leaving.requestShutdown(_ -> {});

        quick.await(SOON, () -> !leaving.isUp(), "another voter stops");
    }

    @Test
    void aRepairedSurvivorAsksAgainForHeightsThatWereLost() {
        List<VirtualNode> survivors = network.nodes().subList(0, 2);
        VirtualNode node = survivors.getFirst();
        network.startAll();
        network.run(SOON);
        network.nodes().subList(2, 4).forEach(network::remove);
        SurvivorGroup group = new SurvivorGroup(simulation, network, survivors);
        RecoveryRecord record = group.declare();
        List<RecoverySignature> signatures = group.sign(record);
        survivors.forEach(survivor -> group.complete(survivor, record, signatures));
        long recovered = node.height();
        node.crash();
        simulation.resetBlocks(node);
        network.conditions().drop(new MessageLoss(MessageLoss.Kind.DECISIONS, Set.of(node)));
        network.start(node);
        network.run(Duration.ofSeconds(10));
        assertThat(node.height()).isZero();

        network.conditions().stopDropping();

        network.await(SOON, () -> node.height() == recovered, "it has the blocks");
    }

    private void missAndFetchTheSecondBlock(VirtualNode node) {
        network.conditions().drop(new MessageLoss(MessageLoss.Kind.DECISIONS, Set.of(node)));
        network.time().sleep(INTERVAL);
        network.await(SOON, () -> network.height() == 2, "the others decide the second block");
        network.run(SOON);
        assertThat(node.height()).isEqualTo(1);

        network.conditions().stopDropping();

        network.await(SOON, () -> node.height() == 2, "it has the block");
    }
}
