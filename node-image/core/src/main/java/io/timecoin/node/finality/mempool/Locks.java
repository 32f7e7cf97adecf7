package io.timecoin.node.finality.mempool;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.step.BoundedMap;
import java.util.Map;
import java.util.Optional;

/** Provides this node's permanent output locks, and caches the latest ones until they are certainly on disk. */
public final class Locks {
    /** Far more locks than one event loop tick creates. */
    private static final int IN_MEMORY = 50_000;

    private final FinalityStore stored;
    private final Map<OutPoint, OutputLock> newest = new BoundedMap<>(IN_MEMORY);

    public Locks(FinalityStore stored) {
        this.stored = stored;
    }

    public Optional<OutputLock> find(OutPoint outpoint) {
        OutputLock lock = newest.get(outpoint);
        return lock != null ? Optional.of(lock) : stored.lock(outpoint);
    }

    public void add(OutPoint outpoint, Hash txid, long lockedAt) {
        newest.put(outpoint, new OutputLock(txid, lockedAt));
    }

    /** Evicts the lock of an output that a block has spent; the store deletes it too. */
    public void spent(OutPoint outpoint) {
        newest.remove(outpoint);
    }

    /** Marks the output as contested, which blocks every spend. */
    public void contest(OutPoint outpoint, long lockedAt) {
        newest.put(outpoint, OutputLock.contested(outpoint, lockedAt));
    }
}
