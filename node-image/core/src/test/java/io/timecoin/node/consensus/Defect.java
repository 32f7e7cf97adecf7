package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verified;
import java.util.OptionalInt;

/** The defects that can be planted in every honest member, to show that the simulation finds them. */
enum Defect {
    NONE,
    NO_LOCK_RULE,
    STATE_LOST_AT_RESTART,
    PROOF_OF_LOCK_NOT_VERIFIED,
    QUORUM_OF_HALF,
    OWN_MESSAGES_ONLY_RESENT;

    /** Without the lock rule, rewrites the proposal as if a quorum had prevoted for its block in the previous round. */
    Verified<Proposal> taken(Verified<Proposal> verified) {
        Proposal proposal = verified.message();
        return this == NO_LOCK_RULE && proposal.round() > 0
                ? Verified.trusted(
                        new Proposal(
                                proposal.height(),
                                proposal.round(),
                                proposal.block(),
                                OptionalInt.of(proposal.round() - 1),
                                proposal.justification(),
                                proposal.proposer(),
                                proposal.signature()))
                : verified;
    }
}
