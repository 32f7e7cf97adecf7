package io.timecoin.node.finality.api;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;

/**
 * How far a node's store had got before a repair ({@code resync}, {@code restore} or {@code snapshot import}) replaced
 * its blocks. The node relies on this only if its new chain has the same block at that height (repairs.md, Approving
 * after a repair).
 *
 * @param height of its head; 0 if that was unreadable
 * @param head the hash of the block at that height
 * @param adopted the latest voter set whose lock handover the kept locks reflect
 * @param isWhole whether every repair since has kept all that this handover left, and has not mixed it with another
 *     store's head. Releases before 1.6.0 do neither
 */
public record RepairedStore(long height, Hash head, long adopted, boolean isWhole) {
    /**
     * Returns what to keep if the store that has replaced this one is repaired in turn. One that is not back at this
     * head, or at this handover, knows less. The two are never mixed, because only its own head can show that a
     * handover is of the new chain.
     */
    public RepairedStore followedBy(RepairedStore next) {
        return next.height < height || next.adopted < adopted ? this : next;
    }

    /** Returns the same head, for a store that may lack some of what its lock handover left. */
    public RepairedStore withoutHandover() {
        return new RepairedStore(height, head, 0, false);
    }

    /**
     * Returns the stored form, without {@link #isWhole}: older releases copy this row, and would vouch for what they
     * drop.
     */
    public Bytes toBytes() {
        return new BincodeWriter().u64(height).raw(head.bytes()).u64(adopted).toBytes();
    }

    /**
     * Reads what {@link #toBytes} wrote, with {@link #isWhole} as given.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static RepairedStore fromBytes(Bytes image, boolean isWhole) {
        return BincodeReader.readAll(image, in -> new RepairedStore(in.u64(), in.hash(), in.u64(), isWhole));
    }
}
