package io.timecoin.node.finality.mempool;

import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.crypto.Hash;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Tracks mempool transactions that spend unknown outputs, whose parents may still be in transit, and their descendants.
 */
public final class Orphans {
    /** Orphans cost their sender nothing, so they get a small part of the mempool. */
    private static final int MAX_TRANSACTIONS = 2_000;

    /** Serialized size of two maximum-size transactions. */
    private static final long MAX_BYTES = 2L * TransactionRules.MAX_BYTES;

    /**
     * Orphans with a certificate get the space of two full blocks. They need a limit too, because a node without old
     * blocks cannot tell them from replays of old payments.
     */
    private static final int MAX_FINAL_TRANSACTIONS = 30_000;

    private static final long MAX_FINAL_BYTES = 2L * BlockRules.MAX_BLOCK_BYTES;

    private final Set<Hash> txids = new LinkedHashSet<>();
    private long bytes;

    public void add(PendingTransaction pending) {
        if (txids.add(pending.txid())) {
            bytes += pending.bytes();
        }
    }

    public void remove(PendingTransaction pending) {
        if (txids.remove(pending.txid())) {
            bytes -= pending.bytes();
        }
    }

    public boolean contains(PendingTransaction pending) {
        return contains(pending.txid());
    }

    boolean contains(Hash txid) {
        return txids.contains(txid);
    }

    public boolean hasRoomForFinal(PendingTransaction candidate) {
        return txids.size() < MAX_FINAL_TRANSACTIONS && bytes + candidate.bytes() <= MAX_FINAL_BYTES;
    }

    public boolean hasRoom(PendingTransaction candidate) {
        return txids.size() < MAX_TRANSACTIONS && bytes + candidate.bytes() <= MAX_BYTES;
    }
}
