package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.wire.BlockMessage;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlocks;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.node.wire.ExtensionMessage.GetCertifiedBlocks;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that is not on its voters' branch notices, and leads no other node there (rewind.md, How a rewind works). */
class WrongBranchTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    /** A third of these is more than the four voters of a full node. */
    private static final int MANY = 13;

    private final List<Message> sentByFull = new ArrayList<>();
    private final Simulation simulation = new Simulation(1, List.of(this::note));

    @Test
    @Tag("slow")
    void aFullNodeWithFourOfManyVotersNoticesARewind() {
        VirtualNetwork network = simulation.network(MANY, Duration.ofSeconds(20), List.of());
        List<VirtualNode> voters = network.nodes();
        network.startAll();
        network.run(SOON);
        VirtualNode full = addFullNodeWithFourVoters(network);
        assertThat(full.status().peers()).hasSize(4);
        VirtualDisk backup = voters.getFirst().disk().snapshot();
        network.await(SOON, () -> network.reached(backup.head().height() + 1), "another block");

        rewind(voters, backup, full);

        network.poll(SOON.multipliedBy(4), () -> full.status().readiness().conflicts(), "it notices");
    }

    @Test
    @Tag("slow")
    void aToleratedNumberOfLiarsLeavesAFullNodeReady() {
        VirtualNetwork network = simulation.network(MANY, Duration.ofSeconds(20), List.of());
        network.nodes()
                .subList(0, MANY / 3)
                .forEach(liar -> liar.corrupt((message, _) -> List.of(claimRewind(message))));
        network.startAll();
        network.run(SOON);
        VirtualNode full = addFullNodeWithFourVoters(network);

        network.run(SOON.multipliedBy(2));

        assertThat(full.status().readiness().ready()).isTrue();
        assertThat(full.height()).isGreaterThanOrEqualTo(network.height() - 1);
    }

    @Test
    void aNodeWithTheBlocksOfARehearsalIsNotReadyUntilItIsResynced() {
        VirtualNetwork network = new VirtualNetwork(4, 1, this::note, AdmissionRule.CLOSED, List.of());
        List<VirtualNode> voters = network.nodes();
        VirtualNode restored = voters.getLast();
        restored.exemptFromLiveness();
        network.startAll();
        network.await(SOON, () -> network.reached(3), "three blocks");
        network.crashAll();
        List<VirtualDisk> real = voters.stream().map(voter -> voter.disk().snapshot()).toList();
        voters.forEach(voter -> voter.disk().rewind());
        network.startAll();
        network.await(SOON, () -> network.reached(6), "the rehearsal has blocks");
        network.crashAll();
        VirtualDisk rehearsal = restored.disk().snapshot();
        IntStream.range(0, 4).forEach(i -> voters.get(i).disk().putBack(real.get(i)));
        voters.subList(0, 3).forEach(network::start);
        network.await(SOON, () -> network.reached(9), "the real chain continues");

        restored.disk().restore(rehearsal);
        network.start(restored);

        network.poll(SOON, () -> restored.status().readiness().conflicts(), "it notices");
        assertThat(restored.status().readiness().reason()).endsWith("run time-node resync");
        assertThat(voters.subList(0, 3)).allMatch(voter -> voter.status().readiness().ready());
        restored.crash();
        restored.disk().clearBlocks();
        network.start(restored);
        network.poll(SOON, () -> restored.status().readiness().ready(), "it follows the voters");
    }

    @Test
    void aNodeThatKnowsOfTheRewindOffersItsBlocksToNobody() {
        VirtualNetwork network = simulation.network(4);
        List<VirtualNode> voters = network.nodes();
        VirtualNode full = network.add(network.keys().signer("full"));
        network.startAll();
        network.await(SOON, () -> network.reached(3), "three blocks");
        VirtualDisk backup = voters.getFirst().disk().snapshot();
        network.await(SOON, () -> network.reached(6), "blocks to drop");
        rewind(voters, backup, full);
        network.poll(SOON, () -> full.status().readiness().conflicts(), "it notices");
        voters.forEach(VirtualNode::crash);
        VirtualNode fresh = network.add(network.keys().signer("new"));
        sentByFull.clear();

        network.start(fresh);
        network.run(SOON);
        network.send(fresh, full, new GetCertifiedBlocks(1, 6));
        network.send(fresh, full, new BlockMessage.GetBlocks(1, 6));
        network.run(Duration.ofSeconds(1));

        assertThat(fresh.height()).isZero();
        assertThat(fresh.status().sync().target()).isZero();
        assertThat(sentByFull)
                .contains(new CertifiedBlocks(List.of()))
                .doesNotHaveAnyElementsOfTypes(BlockMessage.class);
    }

    private static VirtualNode addFullNodeWithFourVoters(VirtualNetwork network) {

        VirtualNode full = network.add(network.keys().signer("full"));
        full.config().connectToFewPeers();
        full.start(List.of(network.node(0).asPeer()));
        network.run(SOON);
        return full;
    }

    private void rewind(List<VirtualNode> voters, VirtualDisk backup, VirtualNode forgotten) {
        simulation.exclude(forgotten);
        voters.forEach(VirtualNode::crash);
        simulation.rewind(voters, backup);
        voters.forEach(voter -> voter.start(voters.stream().map(VirtualNode::asPeer).toList()));
    }

    private static Message claimRewind(Message message) {
        return message instanceof ChainStatus status
                ? new ChainStatus(
                        status.height(),
                        status.headHash(),
                        status.certificate(),
                        status.lowestHeight(),
                        Optional.of(new Branch(1, 1_000)),
                        Optional.empty())
                : message;
    }

    private void note(VirtualNode node, NodeEffect effect) {
        if (node.address().host().equals("node-4") && effect instanceof NodeAction.Send(_, Message message)) {
            sentByFull.add(message);
        }
    }
}
