package io.timecoin.node.app;

import io.timecoin.node.core.NodeReport;
import java.util.function.LongSupplier;

/**
 * Has all garbage collected when the heap has grown. What is under way for a block or two reaches the old generation,
 * and Java looks at that only when the heap is full: a hundred megabytes of garbage would stay with the node.
 * While payments flow it collects only when the heap is two thirds full, because they wait for the pause.
 */
final class OldGarbage {
    /** Bytes that a syncing node lets gather. */
    static final long AT_WORK = 24L << 20;

    /** Bytes that a resting node lets gather, where nobody waits for the pause. */
    static final long AT_REST = 6L << 20;

    /** Bytes above which payments have to bear a pause: with its whole default heap, a node would take over 300 MB. */
    private final long nearlyFull;

    private final Runnable collector;
    private final Runnable releaseBuffers;
    private final LongSupplier heap;
    private long afterLast;
    private long afterLastAtRest;
    private boolean hadPayments;

    /**
     * @param collector collects all garbage at once, and gives back what is free then
     * @param releaseBuffers gives back the other memory that work has taken, when the node comes to rest
     * @param heap bytes that Java has taken for objects
     * @param maxHeap bytes that it may take
     */
    OldGarbage(Runnable collector, Runnable releaseBuffers, LongSupplier heap, long maxHeap) {
        this.nearlyFull = maxHeap / 3 * 2;
        this.releaseBuffers = releaseBuffers;
        this.collector = collector;
        this.heap = heap;
        afterLast = heap.getAsLong();
        afterLastAtRest = afterLast;
    }

    /** Notices what the node reports. Right after a block least is alive, and no vote is due. */
    void notice(NodeReport report) {
        switch (report) {
            case NodeReport.BlockSynced _ -> syncing();
            case NodeReport.BlockCommitted _ when hadPayments -> paying();
            case NodeReport.BlockCommitted _, NodeReport.SyncFinished _ -> resting();
            default -> {}
        }
    }

    /** A transaction or an output has changed. */
    void changed() {
        hadPayments = true;
    }

    private void paying() {
        hadPayments = false;
        if (heap.getAsLong() > Math.max(nearlyFull, afterLast + AT_WORK)) {
            collect();
            // The buffers are still to be released, however small the heap is now.
            afterLastAtRest = 0;
        }
    }

    private void syncing() {
        if (heap.getAsLong() > afterLast + AT_WORK) {
            collect();
        }
    }

    private void resting() {
        if (heap.getAsLong() > afterLastAtRest + AT_REST) {
            collect();
            releaseBuffers.run();
            afterLastAtRest = afterLast;
        }
    }

    private void collect() {
        collector.run();
        afterLast = heap.getAsLong();
    }
}
