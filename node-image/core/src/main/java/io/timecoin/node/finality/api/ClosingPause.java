package io.timecoin.node.finality.api;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;

/**
 * A voter's promise to claim and approve nothing new until a height is decided, because it has judged a closing block
 * for that height (finality.md, Closing blocks).
 *
 * @param set the number of the voter set that the block would end
 */
public record ClosingPause(long set, long height) {
    /** Whether it still holds on a chain with this voter set and head. */
    public boolean holdsAt(long currentSet, long head) {
        return set >= currentSet && height > head;
    }

    /** Returns the stored form. */
    public Bytes toBytes() {
        return new BincodeWriter().u64(set).u64(height).toBytes();
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static ClosingPause fromBytes(Bytes image) {
        return BincodeReader.readAll(image, in -> new ClosingPause(in.u64(), in.u64()));
    }
}
