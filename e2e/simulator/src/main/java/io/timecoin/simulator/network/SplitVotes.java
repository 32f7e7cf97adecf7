package io.timecoin.simulator.network;

import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.wire.ConsensusMessage.BlockProposal;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.ExtensionMessage.CompactProposal;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.VotePhase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Makes voters lock different blocks at one height. In each of its first rounds, one node sees the prevotes for a
 * block, and the others too few of them, so they precommit nil. The next leader then mostly proposes another block.
 */
public final class SplitVotes implements LinkConditions.Loss {
    private record Round(long height, int number) {}

    /**
     * @param withoutProposal its nil prevote starts the timeout of the others; in later rounds, that of a locked node
     *     does
     * @param delivered the voters whose prevotes for a block each node has received
     */
    private record Split(
            VirtualNode witness, Optional<VirtualNode> withoutProposal, Map<VirtualNode, Set<String>> delivered) {}

    private final VirtualNetwork network;
    private final Random random;
    private final int lastRound;
    private final Map<Round, Split> splits = new HashMap<>();

    public SplitVotes(VirtualNetwork network, Random random) {
        this.network = network;
        this.random = random;
        this.lastRound = random.nextInt(3);
    }

    @Override
    public boolean affects(VirtualNode from, VirtualNode to, Message message) {
        return switch (message) {
            case CompactProposal compact -> affects(from, to, compact.outline());
            case BlockProposal proposal ->
                    split(new Round(proposal.block().height(), (int) proposal.round()), proposal.proposer())
                            .flatMap(Split::withoutProposal)
                            .equals(Optional.of(to));
            case BlockVote vote when vote.approve() ->
                    vote.extension()
                            .filter(cast -> cast.phase() == VotePhase.PREVOTE)
                            .map(cast -> splits.get(new Round(vote.height(), cast.round())))
                            .filter(split -> hidesPrevote(split, vote.voter(), to))
                            .isPresent();
            case Message _ -> false;
        };
    }

    /** With its own, a node gets one prevote for the block fewer than a quorum. */
    private boolean hidesPrevote(Split split, String voter, VirtualNode to) {
        if (to == split.witness()) {
            return false;
        }
        Set<String> seen = split.delivered().computeIfAbsent(to, _ -> new HashSet<>());
        boolean prevotesNil =
                split.withoutProposal().equals(Optional.of(to))
                        || to.disk()
                                .record()
                                .filter(record -> record.height() > to.height())
                                .flatMap(ConsensusRecord::locked)
                                .isPresent();
        if (seen.size() < network.members().quorum() - (prevotesNil ? 1 : 2)) {
            seen.add(voter);
        }
        return !seen.contains(voter);
    }

    private Optional<Split> split(Round round, String leader) {
        MemberSet members = network.members();
        List<VirtualNode> voters = network.nodes().stream().filter(node -> members.contains(node.publicKey())).toList();
        List<VirtualNode> followers = voters.stream().filter(node -> !node.publicKey().toHex().equals(leader)).toList();
        if (round.number() > lastRound || followers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                splits.computeIfAbsent(
                        round,
                        _ ->
                                new Split(
                                        any(voters),
                                        Optional.of(any(followers))
                                                .filter(_ -> round.number() == 0 || random.nextInt(3) == 0),
                                        new HashMap<>())));
    }

    private VirtualNode any(List<VirtualNode> nodes) {
        return nodes.get(random.nextInt(nodes.size()));
    }
}
