package io.timecoin.node.metrics;

import io.timecoin.node.finality.api.FinalityNotice;
import io.timecoin.node.finality.api.PoolSize;
import java.util.concurrent.atomic.AtomicLong;

/** Exports transaction outcomes and the mempool size. Use it only on the event loop; any thread may scrape. */
final class TransactionMetrics {
    private enum Fate {
        ACCEPTED,
        FINALIZED,
        CONFIRMED,
        DROPPED
    }

    private final CountersByKind<Fate> fates;
    private final AtomicLong pending;
    private final AtomicLong pendingBytes;

    TransactionMetrics(Meters meters) {
        fates =
                meters.counters(
                        "transactions",
                        "Transactions accepted, finalized, included in a block or dropped",
                        "fate",
                        Fate.class);
        pending = meters.figure("transactions.pending", "Transactions in the mempool");
        pendingBytes =
                meters.figure(
                        "transactions.pending.bytes",
                        "Serialized size of the transactions in the mempool");
    }

    void show(PoolSize size) {
        pending.set(size.transactions());
        pendingBytes.set(size.bytes());
    }

    void count(FinalityNotice notice) {
        switch (notice) {
            case FinalityNotice.Accepted _ -> fates.count(Fate.ACCEPTED);
            case FinalityNotice.Finalized _ -> fates.count(Fate.FINALIZED);
            case FinalityNotice.Confirmed _ -> fates.count(Fate.CONFIRMED);
            case FinalityNotice.Dropped _ -> fates.count(Fate.DROPPED);
            case FinalityNotice.OutputChanged _ -> {}
        }
    }
}
