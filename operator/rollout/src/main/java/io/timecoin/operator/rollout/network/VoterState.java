package io.timecoin.operator.rollout.network;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.VoterAbstention;
import java.time.Duration;
import java.util.Optional;

/** What a voter adds to the quorum, and what it needs to {@linkplain NodeStatus#counts count} again. */
public enum VoterState {
    /** It counts, or nothing shows that it will not once it has started, synced or reached its peers. */
    WHOLE,
    /** It signs blocks, and counts again after some more of them, as under rule sets 1 to 3. */
    SIGNS_ONLY,
    /** It signs blocks, and counts again after a closing block, which needs a quorum of voters that count. */
    MUTE,
    /** It signs nothing until the others have decided further blocks. */
    ABSTAINS,
    /** It signs nothing until the others have decided further blocks, and is mute then. */
    ABSTAINS_AND_MUTE,
    /** It behaves as after a lost disk, until its owner vouches for the disk. */
    UNVERIFIED,
    /** It does not run. */
    GONE;

    /** Time for a new process to learn the heights of its peers, and what its platform knows about its disk. */
    private static final Duration START_TIME = Duration.ofMinutes(1);

    /**
     * Classifies a voter that answers.
     *
     * @param height the highest block that any node has
     */
    public static VoterState of(NodeStatus voter, long height) {
        if (!lacksRecord(voter) || isStarting(voter)) {
            return WHOLE;
        }
        Optional<VoterAbstention> known = voter.readiness().abstention();
        if (known.filter(VoterState::isUnverified).isPresent()) {
            return UNVERIFIED;
        }
        boolean isMute =
                known.map(VoterAbstention::needsClosingBlock)
                        .orElse(voter.rules().inForce() >= RuleSet.FOURTH.number());
        if (!isMute && known.filter(wait -> wait.countsAt() <= height && voter.chain().height() < height).isPresent()) {
            return WHOLE;
        }
        if (!abstains(voter)) {
            return isMute ? MUTE : SIGNS_ONLY;
        }
        return isMute ? ABSTAINS_AND_MUTE : ABSTAINS;
    }

    /** Whether a voter does not count because its store was lost, repaired or not verified. It may sign blocks. */
    public static boolean lacksRecord(NodeStatus voter) {
        return voter.readiness().abstention().isPresent()
                || voter.payments().code() == NodeStatus.Payments.Code.STORE_INCOMPLETE;
    }

    /** Whether a voter signs no blocks for that cause. Before the first block, every founder lacks a record. */
    public static boolean abstains(NodeStatus voter) {
        return voter.readiness().code() == NodeStatus.Readiness.Code.ABSTAINS
                || voter.readiness()
                        .abstention()
                        .map(wait -> wait.signsAt() > voter.chain().height())
                        .orElse(lacksRecord(voter) && !voter.signsBlocks() && voter.chain().height() > 0);
    }

    /** Whether the process is so young that what keeps it from counting may only be its start. */
    public static boolean isStarting(NodeStatus voter) {
        return voter.uptime().compareTo(START_TIME) < 0
                && voter.readiness()
                        .abstention()
                        .map(VoterState::isUnverified)
                        .orElse(!voter.signsBlocks() || !lacksRecord(voter));
    }

    private static boolean isUnverified(VoterAbstention abstention) {
        return abstention.cause() == VoterAbstention.Cause.UNVERIFIED_DISK;
    }
}
