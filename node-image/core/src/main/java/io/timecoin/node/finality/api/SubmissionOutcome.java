package io.timecoin.node.finality.api;

import io.timecoin.node.crypto.Hash;

/** The result of submitting a transaction. */
public sealed interface SubmissionOutcome {
    /**
     * The transaction is in the mempool or in a block, possibly from an earlier submission, and has been relayed.
     *
     * @param isFinal whether it is already final
     */
    record Accepted(Hash txid, boolean isFinal) implements SubmissionOutcome {}

    /**
     * The transaction was rejected; nothing was locked or sent.
     *
     * @param sentence human-readable description of the problem and what to do
     */
    record Refused(Reason reason, String sentence) implements SubmissionOutcome {}

    /** The reason for a rejection. */
    enum Reason {
        /** It violates a rule, regardless of the state of the network. */
        INVALID,
        /**
         * An input is unknown: it is already spent, or its parent has not arrived yet. Resubmit the same transaction,
         * because another spend of its other inputs would be a double spend.
         */
        UNKNOWN_INPUT,
        /** A transaction that arrived earlier spends one of its inputs. */
        CONFLICT,
        /** It is valid, but its fee is above the {@link FeeLimit} of the submission. */
        HIGH_FEE,
        /** It may be accepted later; see {@link BusyCause}. */
        BUSY
    }
}
