package io.timecoin.node.metrics;

import io.timecoin.node.finality.api.FinalityNotice;
import io.timecoin.node.finality.api.MempoolSize;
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

    TransactionMetrics(MetricFactory metrics) {
        fates =
                metrics.counters(
                        "transactions",
                        "Transactions accepted, finalized, included in a block or dropped",
                        "fate",
                        Fate.class);
        pending = metrics.gauge("transactions.pending", "Transactions in the mempool");
        pendingBytes =
                metrics.gauge("transactions.pending.bytes", "Serialized size of the transactions in the mempool");
    }

    void update(MempoolSize size) {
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
