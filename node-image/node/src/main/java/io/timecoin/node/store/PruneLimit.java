package io.timecoin.node.store;

import io.timecoin.node.chain.ChainState;
import io.timecoin.node.sync.KeptHistory;
import java.time.Instant;

/** Finds the lowest height to keep. That may read whole blocks, so it is done once for each slot. Not thread-safe. */
final class PruneLimit {
    private final ChainStore store;
    private final KeptHistory kept;
    private Instant slot = Instant.MIN;
    private long limit;

    PruneLimit(ChainStore store, KeptHistory kept) {
        this.store = store;
        this.kept = kept;
    }

    long height() {
        store.head().filter(head -> !kept.schedule().slotOf(head.time()).equals(slot)).ifPresent(this::find);
        return limit;
    }

    private void find(ChainState head) {
        limit = kept.firstHeight(head.height(), head.time(), store.lowest(), this::timeOf);
        slot = kept.schedule().slotOf(head.time());
    }

    private Instant timeOf(long height) {
        return Instant.ofEpochSecond(store.checkedBlock(height).block().header().timestamp());
    }
}
