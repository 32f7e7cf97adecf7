package io.timecoin.timenet.load;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.node.crypto.Hash;
import java.util.HashSet;
import java.util.Set;

/** Reads blocks, from a height on, and keeps the ids of what stands in them. */
public final class Confirmations {
    private final Set<Hash> inBlocks = new HashSet<>();
    private long next;

    /** @param first height of the first block that is read */
    public Confirmations(long first) {
        this.next = first;
    }

    /** Reads the blocks that came since the last call. */
    public void readOn(RpcClient node) throws RpcException, InterruptedException {
        long head = node.call(Calls.blockCount());
        while (next <= head) {
            inBlocks.addAll(node.call(Calls.block(next)).txids());
            next++;
        }
    }

    /** How many of these are in no block that was read. */
    public int missing(Set<Hash> txids) {
        return (int) txids.stream().filter(txid -> !inBlocks.contains(txid)).count();
    }
}
