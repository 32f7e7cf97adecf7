package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;

/**
 * The state of an output between its creation and the block that spends it (protocol.md, Types).
 *
 * <p>The simple name of each record is its name on the wire. Times are seconds since 1970; counts are unsigned 32 bits.
 */
public sealed interface UtxoState {
    record Unspent() implements UtxoState {}

    record Locked(Hash txid, long lockedAt) implements UtxoState {}

    record SpentPending(Hash txid, int votes, int totalNodes, long spentAt) implements UtxoState {}

    record SpentFinalized(Hash txid, long finalizedAt, int votes) implements UtxoState {}

    /**
     * Spent by a transaction that is in a block.
     *
     * @param blockHeight unsigned 64 bits
     */
    record Confirmed(Hash txid, long blockHeight, long confirmedAt) implements UtxoState {}
}
