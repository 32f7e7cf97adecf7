package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Sends a quorum's votes to the voters that have not acted on them. Senders and receivers rotate, so that a node's
 * resend traffic does not grow with the number of voters.
 */
final class LaggingVoters {
    /** Votes per resend: enough for every voter of a small set. At least one voter gets all the votes that it needs. */
    private static final int VOTES_PER_RESEND = 24;

    private final MemberSet members;
    private long resends;
    private long turn;

    LaggingVoters(MemberSet members) {
        this.members = members;
    }

    /**
     * Returns the effects of the next resend.
     *
     * @param quorum the votes that this node has acted on
     * @param arrived the voters that do not need them
     */
    List<ConsensusEffect> sendVotes(PublicKey self, List<Vote> quorum, Set<PublicKey> arrived) {
        List<Vote> votes = quorum.stream().filter(vote -> !vote.voter().equals(self)).toList();
        if (votes.isEmpty() || !Rotation.isTurnOf(self, members, resends++)) {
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
            // Each sender starts with a different voter.
            PublicKey to = lagging.get(Math.floorMod(self.hashCode() + turn++, lagging.size()));
            votes.forEach(vote -> sends.add(new ConsensusEffect.Send(to, vote)));
        }
        return List.copyOf(sends);
    }
}
