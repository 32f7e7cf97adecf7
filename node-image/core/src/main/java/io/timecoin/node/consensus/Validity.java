package io.timecoin.node.consensus;

import io.timecoin.node.crypto.Hash;

/** The result of validating a proposed block: Tendermint's {@code valid(v)}. */
public sealed interface Validity {
    /**
     * The block is valid.
     *
     * @param utxo the digest of the UTXO accumulator after the block
     */
    record Valid(Hash utxo) implements Validity {}

    /**
     * The block is valid, but this node opposes its terms and votes for it only after a quorum has.
     *
     * @param utxo the digest of the UTXO accumulator after the block
     */
    record Opposed(Hash utxo) implements Validity {}

    /** The block is invalid. */
    record Invalid(String reason) implements Validity {}
}
