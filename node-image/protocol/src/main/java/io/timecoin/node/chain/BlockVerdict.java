package io.timecoin.node.chain;

import java.util.List;

/** The result of validating a block. */
public sealed interface BlockVerdict {
    /**
     * The block is a valid successor of the tip.
     *
     * @param after the chain state after this block
     * @param changes its changes to the UTXO set, in order
     */
    record Valid(ChainState after, List<UtxoChange> changes) implements BlockVerdict {
        public Valid {
            changes = List.copyOf(changes);
        }
    }

    /**
     * The block breaks a rule.
     *
     * @param sentence a human-readable message with the expected and the actual value
     */
    record Invalid(Violation code, String sentence) implements BlockVerdict {}

    /** The rule violations, in the order in which they are checked. */
    enum Violation {
        WRONG_VERSION,
        WRONG_HEIGHT,
        WRONG_PREVIOUS_HASH,
        WRONG_TIMESTAMP,
        TOO_LARGE,
        NO_COINBASE,
        /** The coinbase states a motion that is not admissible for this membership. */
        WRONG_MOTION,
        /** A transaction is invalid; see {@link TransactionVerdict}. */
        INVALID_TRANSACTION,
        WRONG_MERKLE_ROOT,
        WRONG_BLOCK_REWARD,
        WRONG_COINBASE,
        /** The reward list does not match the coinbase outputs. */
        WRONG_REWARDS
    }
}
