package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;

/**
 * A transaction output (protocol.md, Types).
 *
 * @param value units of 10^-8 TIME, unsigned 64 bits
 * @param scriptPubkey the recipient's address as UTF-8 text
 */
public record TxOutput(long value, Bytes scriptPubkey) {
    /** Number of base units in one TIME. */
    public static final long UNITS_PER_TIME = 100_000_000;
}
