package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.commit.VoteStep;
import java.util.Comparator;

/**
 * Prevents double-signing: the round and step of a key's signatures within a height must strictly increase. Every
 * signature goes through this guard. A refusal indicates a bug, and stops the node before it does harm.
 */
final class SigningGuard {
    /**
     * The round and step of a signature: {@link ConsensusStep#PROPOSE} for a proposal, or the step that a vote starts.
     *
     * @param round counted from 0
     */
    record Position(int round, ConsensusStep step) implements Comparable<Position> {
        static Position of(MemberMessage message) {
            return switch (message) {
                case Proposal proposal -> new Position(proposal.round(), ConsensusStep.PROPOSE);
                case Vote vote -> of(vote.round(), vote.phase());
                case CommitCertificate certificate -> new Position(certificate.round(), ConsensusStep.COMMIT);
            };
        }

        static Position of(int round, VoteStep phase) {
            return new Position(
                    round,
                    switch (phase) {
                        case PREVOTE -> ConsensusStep.PREVOTE;
                        case PRECOMMIT -> ConsensusStep.PRECOMMIT;
                    });
        }

        @Override
        public int compareTo(Position other) {
            return Comparator.comparingInt(Position::round).thenComparing(Position::step).compare(this, other);
        }
    }

    private Position last = new Position(0, ConsensusStep.IDLE);

    /** Records a signature from before the restart. */
    void restore(Position signed) {
        last = last.compareTo(signed) < 0 ? signed : last;
    }

    /**
     * Checks and records a position. Must be called before each signature.
     *
     * @throws IllegalStateException if this or a later position was already signed
     */
    void admit(Position next) {
        if (next.compareTo(last) <= 0) {
            throw new IllegalStateException("refused to sign " + next + ": this key has already signed " + last);
        }
        last = next;
    }
}
