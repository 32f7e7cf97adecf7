package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Brings voters that are still in an earlier round into this one. They take turns, so that a resend grows with the number
 * of voters and not with its square.
 */
final class LaggingVoters {
    /** Votes in one resend: enough for everybody in a small set. One voter is served however many it needs. */
    private static final int VOTES_PER_RESEND = 24;

    private final MemberSet members;
    private long turn;

    LaggingVoters(MemberSet members) {
        this.members = members;
    }

    /**
     * The next resend.
     *
     * @param entry the votes that began this node's round
     * @param arrived who has voted in that round or a later one
     */
    List<ConsensusEffect> sendEntryVotes(PublicKey self, List<Vote> entry, Set<PublicKey> arrived) {
        List<Vote> votes = entry.stream().filter(vote -> !vote.voter().equals(self)).toList();
        if (votes.isEmpty()) {
            return List.of();
        }
        List<PublicKey> lagging =
                members.members().stream()
                        .map(Member::publicKey)
                        .filter(voter -> !voter.equals(self) && !arrived.contains(voter))
                        .toList();
        int receivers = Math.min(lagging.size(), Math.max(1, VOTES_PER_RESEND / votes.size()));
        List<ConsensusEffect> sends = new ArrayList<>();
        for (int i = 0; i < receivers; i++) {
            // Each sender starts with another voter.
            PublicKey to = lagging.get(Math.floorMod(self.hashCode() + turn++, lagging.size()));
            votes.forEach(vote -> sends.add(new ConsensusEffect.Send(to, vote)));
        }
        return sends;
    }
}
