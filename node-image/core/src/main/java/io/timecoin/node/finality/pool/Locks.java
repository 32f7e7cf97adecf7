package io.timecoin.node.finality.pool;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.step.BoundedMap;
import java.util.Map;
import java.util.Optional;

/** What this node has locked for ever: on disk, and the newest in memory until they surely are. */
public final class Locks {
    /** Far more than what one tick of the event loop locks. */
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

    /** A block has spent it: the store forgets its lock too. */
    public void spent(OutPoint outpoint) {
        newest.remove(outpoint);
    }

    /** No transaction may have the output. */
    public void contest(OutPoint outpoint, long lockedAt) {
        newest.put(outpoint, OutputLock.contested(outpoint, lockedAt));
    }
}
