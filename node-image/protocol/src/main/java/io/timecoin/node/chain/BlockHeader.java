package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;

/**
 * The part of a block that its hash covers (protocol.md, Types).
 *
 * @param version unsigned 32 bits
 * @param height unsigned 64 bits; genesis is 0
 * @param timestamp seconds since 1970
 * @param blockReward units of 10^-8 TIME, unsigned 64 bits: what a scheduled block pays, fees included, or the fees
 *     that an extra block carries on
 */
public record BlockHeader(
        int version, long height, Hash previousHash, Hash merkleRoot, long timestamp, long blockReward) {
    /** The hash of the block: SHA-256 over the header's 92 bytes (protocol.md, Types). */
    public Hash hash() {
        return Sha256.hash(Bincode.encode(this));
    }
}
