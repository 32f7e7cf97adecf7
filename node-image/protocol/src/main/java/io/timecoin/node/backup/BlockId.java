package io.timecoin.node.backup;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Hash;

/** A block by its height and hash. */
public record BlockId(long height, Hash hash) {
    public BlockId {
        if (height < 0) {
            throw new IllegalArgumentException("a height is negative");
        }
    }

    static BlockId read(BincodeReader in) {
        return new BlockId(in.u64(), in.hash());
    }

    void write(BincodeWriter out) {
        out.u64(height).raw(hash.bytes());
    }
}
