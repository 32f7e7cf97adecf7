package io.timecoin.node.certificate.commit;

/** The reason for rejecting a consensus message. */
public enum Refusal {
    /** The message is for another height. This is not misbehaviour: the sender may be ahead or behind. */
    OTHER_HEIGHT,
    /** A field is outside its range, or a list is too long or repeats a voter. */
    MALFORMED,
    /** The signer is not a voter at this height. */
    NOT_A_MEMBER,
    /** The proposer is not the leader of that round. */
    NOT_THE_LEADER,
    /** The block does not extend the chain. */
    WRONG_BLOCK,
    /** A signature is invalid. */
    BAD_SIGNATURE,
    /** The proof of lock is invalid. */
    BAD_JUSTIFICATION,
    /** The certificate has fewer signatures than the quorum. */
    NO_QUORUM
}
