package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import io.timecoin.node.certificate.commit.VoteTarget;
import io.timecoin.node.consensus.ConsensusRecord.ValidBlock;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Resends the quorum of prevotes that this node has seen for a block, which Tendermint calls its valid block. The
 * Tendermint paper assumes that gossip does this (consensus.md, Lost messages).
 *
 * <p>A faulty voter can send its prevote to one node only, so that only this node sees a quorum and locks the block.
 * Without the resend, that node would refuse every other proposal, and rounds could fail until it is the leader.
 */
final class PrevoteGossip {
    private final HeightContext context;
    private final HeightVotes votes;
    private final LaggingVoters unlocked;
    private long resends;

    PrevoteGossip(HeightContext context, HeightVotes votes) {
        this.context = context;
        this.votes = votes;
        this.unlocked = new LaggingVoters(context.members());
    }

    /** Returns the effects of the next resend. Round 0 sends nothing, because it almost always decides. */
    List<ConsensusEffect> resend(PublicKey self, int round, Optional<ValidBlock> valid) {
        resends++;
        if (round == 0 || valid.isEmpty()) {
            return List.of();
        }
        return valid.get().round() == round
                ? toUnlockedVoters(self, valid.get())
                : toLeader(self, context.leader(round + 1), valid.get());
    }

    /** Returns the voters to ask for the block of an earlier round. Those who only prevoted it may have dropped it. */
    List<PublicKey> sources(int round) {
        Set<PublicKey> locked = lockedIn(round);
        return context.members().members().stream()
                .map(Member::publicKey)
                .filter(voter -> isTurnOf(voter, locked))
                .toList();
    }

    /** If all voters prevoted the block, the honest ones are a quorum that every node sees. */
    private List<ConsensusEffect> toUnlockedVoters(PublicKey self, ValidBlock valid) {
        VoteTarget block = VoteTarget.prevote(valid.block().hash());
        return votes.of(valid.round()).count(VoteStep.PREVOTE, block) == context.members().size()
                ? List.of()
                : unlocked.sendVotes(self, valid.proof(), lockedIn(valid.round()));
    }

    /** Once their round is over, the prevotes help only a leader: its proposal takes them to everyone. */
    private List<ConsensusEffect> toLeader(PublicKey self, PublicKey leader, ValidBlock valid) {
        Set<PublicKey> locked = lockedIn(valid.round());
        if (leader.equals(self) || locked.contains(leader) || !isTurnOf(self, locked)) {
            return List.of();
        }
        // Include this node's own prevote, because the ordinary resend covers only two rounds.
        return valid.proof().stream().<ConsensusEffect>map(vote -> new ConsensusEffect.Send(leader, vote)).toList();
    }

    /** Voters take turns, but a few locked ones cannot leave it to others. */
    private boolean isTurnOf(PublicKey voter, Set<PublicKey> locked) {
        return (locked.size() <= Rotation.VOTERS_PER_TURN && locked.contains(voter))
                || Rotation.isTurnOf(voter, context.members(), resends);
    }

    private Set<PublicKey> lockedIn(int round) {
        return votes.of(round).all(VoteStep.PRECOMMIT).stream()
                .filter(vote -> vote.block().isPresent())
                .map(Vote::voter)
                .collect(Collectors.toSet());
    }
}
