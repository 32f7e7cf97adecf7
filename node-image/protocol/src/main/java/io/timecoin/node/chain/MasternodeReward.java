package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;

/**
 * One masternode's reward in a block (protocol.md, Types).
 *
 * @param amount units of 10^-8 TIME, unsigned 64 bits
 */
public record MasternodeReward(String address, long amount) {
    /** Returns the coinbase output that pays this reward. */
    TxOutput output() {
        return new TxOutput(amount, Bytes.utf8(address));
    }
}
