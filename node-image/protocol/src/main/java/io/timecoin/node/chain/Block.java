package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;
import java.util.List;

/** A block of protocol v1 (protocol.md, Types). Its hash covers the header only. */
public record Block(BlockHeader header, List<Transaction> transactions, List<MasternodeReward> masternodeRewards) {
    public Block {
        transactions = BlockTransactions.of(transactions);
        masternodeRewards = List.copyOf(masternodeRewards);
    }

    public Hash hash() {
        return header.hash();
    }

    public long height() {
        return header.height();
    }

    /** Whether this is an extra block, which lies between two slots and pays nobody ({@link Schedule}). */
    public boolean isExtra() {
        return height() > 0 && masternodeRewards.isEmpty();
    }
}
