package io.timecoin.node.sync;

import io.timecoin.node.crypto.Hash;

/**
 * A trusted block, which the node's operator has obtained from a trusted source. The node accepts no other block at
 * this height, whatever its certificate, and takes part in consensus only above it. This is the only defence against a
 * long-range attack, in which compromised keys of former voters sign an alternative history.
 *
 * @param height greater than 0; the genesis already fixes block 0
 */
public record Checkpoint(long height, Hash hash) {
    public Checkpoint {
        if (height < 1) {
            throw new IllegalArgumentException("the trusted height must be at least 1");
        }
    }

    /** Whether a block of this height and hash may be part of the chain. */
    public boolean admits(long otherHeight, Hash otherHash) {
        return otherHeight != height || otherHash.equals(hash);
    }
}
