package io.timecoin.bench.load;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.node.crypto.Hash;
import java.util.HashSet;
import java.util.Set;

/** Scans blocks from a given height and records the IDs of their transactions. */
public final class Confirmations {
    private final Set<Hash> inBlocks = new HashSet<>();
    private long next;

    /** Creates a scanner that starts at height {@code first}. */
    public Confirmations(long first) {
        this.next = first;
    }

    /** Reads the blocks added since the last call. */
    public void scanNewBlocks(RpcClient node) throws RpcException, InterruptedException {
        long head = node.call(Calls.blockCount());
        while (next <= head) {
            inBlocks.addAll(node.call(Calls.block(next)).txids());
            next++;
        }
    }

    /** Counts the given transactions that are in none of the scanned blocks. */
    public int missing(Set<Hash> txids) {
        return (int) txids.stream().filter(txid -> !inBlocks.contains(txid)).count();
    }
}
