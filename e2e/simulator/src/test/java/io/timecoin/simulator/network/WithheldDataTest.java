package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.wire.BlockMessage.BlockResponse;
import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.ExtensionMessage.GetBlockProposal;
import io.timecoin.node.wire.FinalityMessage.TransactionApprovals;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.VotePhase;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A lock, a certificate or a block that only some voters have reaches those who need it. */
class WithheldDataTest {
    /** Long enough for the longest propose timeout in round 0. */
    private static final Duration INTERVAL = Duration.ofMinutes(3);

    private final List<Block> proposed = new ArrayList<>();

    /** The first receiver of each request for a block. */
    private final List<ConnectionId> askedForBlock = new ArrayList<>();

    @Test
    void aLockThatOneVoterHoldsFailsOnlyTheNextRound() {
        VirtualNetwork network = started(4);
        long height = network.height() + 1;
        VirtualNode locked = network.leader(0);
        VirtualNode withoutBlock = network.leader(2);
        VirtualNode faulty = network.leader(3);
        network.conditions()
                .drop((from, to, message) ->
                        (from.equals(faulty) && message instanceof ConsensusMessage)
                                ? !(to.equals(locked) && isVote(message, 0, VotePhase.PREVOTE))
                                : (to.equals(withoutBlock)
                                        && message instanceof BlockProposal proposal
                                        && proposal.round() == 0));
        network.await(INTERVAL.multipliedBy(2), () -> !proposed.isEmpty(), "a proposal");
        // Without a new payment, later leaders would build the same block.
        locked.deliver(new NodeEvent.Submitted(0, new Treasury(network).pay(1, 1)));

        network.await(INTERVAL.multipliedBy(2), () -> locked.height() >= height, "a block");

        CertifiedBlock decided = locked.block(height).orElseThrow();
        assertThat(decided.block()).isEqualTo(proposed.getFirst());
        assertThat(decided.certificate().round()).isEqualTo(2);
    }

    @Test
    void aCertificateIsFetchedInRoundZeroAlthoughTheFirstTwoVotersAskedLackIt() {
        // Each voter that lacks it costs a second, which only a chain without extra blocks allows in round 0.
        VirtualNetwork network = started(7, RuleSet.FOURTH);
        List<VirtualNode> lacking =
                network.nodes().stream()
                        .sorted(Comparator.comparing(node -> node.signer().publicKey()))
                        .limit(3)
                        .toList();
        network.await(
                INTERVAL.multipliedBy(7),
                () -> network.reached(network.height()) && !lacking.contains(network.nextLeader()),
                "another voter leads");
        long height = network.height() + 1;
        network.conditions().drop((_, to, message) -> lacking.contains(to) && message instanceof TransactionApprovals);
        Transaction payment = new Treasury(network).pay(1, 1);
        network.node(0).deliver(new NodeEvent.Submitted(0, payment));

        network.await(INTERVAL.multipliedBy(2), () -> network.reached(height), "a block");

        CertifiedBlock decided = network.node(0).block(height).orElseThrow();
        assertThat(decided.block().transactions()).contains(payment);
        assertThat(decided.certificate().round()).isZero();
    }

    @Test
    void aBlockIsRequestedAgainAfterAnAnswerWithAForgedBody() {
        VirtualNetwork network = started(4);
        VirtualNode victim = network.leader(1);
        network.conditions()
                .drop((_, to, message) ->
                        isVote(message, 0, VotePhase.PRECOMMIT)
                                || (to.equals(victim)
                                        && (message instanceof BlockProposal || message instanceof BlockResponse)));
        network.await(INTERVAL.multipliedBy(2), () -> !askedForBlock.isEmpty(), "a request for the block");
        Block genuine = proposed.getFirst();
        Transaction notFinal = new Treasury(network).pay(1, 1);
        Block forged =
                new Block(
                        genuine.header(),
                        Stream.concat(genuine.transactions().stream(), Stream.of(notFinal)).toList(),
                        genuine.masternodeRewards());

        victim.deliver(
                new NodeEvent.Peers(
                        new PeerEvent.MessageReceived(askedForBlock.getFirst(), new BlockResponse(forged))));
        network.run(Duration.ofSeconds(2));

        assertThat(askedForBlock).hasSizeGreaterThan(1);
    }

    private VirtualNetwork started(int voters) {
        return started(voters, RuleSet.NEWEST);
    }

    private VirtualNetwork started(int voters, RuleSet rules) {
        VirtualNetwork network =
                new Simulation(1, List.of((_, effect) -> note(effect)))
                        .network(voters, INTERVAL, AdmissionRule.CLOSED, rules, Treasury.allocations());
        network.startAll();
        network.await(INTERVAL.multipliedBy(2), () -> network.reached(1), "the first block");
        proposed.clear();
        askedForBlock.clear();
        return network;
    }

    private static boolean isVote(Message message, int round, VotePhase phase) {
        return message instanceof BlockVote vote
                && vote.extension().filter(of -> of.round() == round && of.phase() == phase).isPresent();
    }

    private void note(NodeEffect effect) {
        if (effect instanceof NodeAction.Send(_, BlockProposal proposal)) {
            proposed.add(proposal.block());
        } else if (effect instanceof NodeAction.Send(var receivers, GetBlockProposal _)) {
            askedForBlock.add(receivers.getFirst());
        }
    }
}
