package io.timecoin.node.masternode;

/**
 * What the closing blocks of a chain have left behind (finality.md, Closing blocks).
 *
 * @param firstOpenSet the number of the voter set that the latest closing block began. Every final payment of an
 *     earlier set is in a block
 * @param lastSettle the height of the latest block that settled; 0 if there was none
 */
public record Closings(long firstOpenSet, long lastSettle) {
    /** The state of a chain without a closing block. */
    public static final Closings NONE = new Closings(0, 0);
}
