package io.timecoin.node.app;

import io.timecoin.node.core.NodeReport;
import java.util.function.LongSupplier;

/**
 * Triggers a full GC when the heap has grown. Objects that live for a block or two are promoted to the old generation,
 * which the JVM collects only when the heap is full, so about 100 MB of garbage would stay resident. While payments
 * flow, it waits until the heap is two thirds full, because the pause delays them.
 */
final class OldGarbage {
    /** Heap growth in bytes that triggers a GC on a busy node. */
    static final long AT_WORK = 24L << 20;

    /** Heap growth in bytes that triggers a GC on an idle node, where the pause delays nothing. */
    static final long AT_REST = 6L << 20;

    /** Heap bytes above which payments accept a pause: with its default heap full, a node would use over 300 MB. */
    private final long nearlyFull;

    private final Runnable collector;
    private final Runnable releaseBuffers;
    private final LongSupplier heap;
    private long afterLast;
    private long afterLastAtRest;
    private boolean hadPayments;

    /**
     * @param collector runs a full GC and returns the freed memory to the operating system
     * @param releaseBuffers releases other working memory when the node becomes idle
     * @param heap the committed heap in bytes
     * @param maxHeap the maximum heap in bytes
     */
    OldGarbage(Runnable collector, Runnable releaseBuffers, LongSupplier heap, long maxHeap) {
        this.nearlyFull = maxHeap / 3 * 2;
        this.releaseBuffers = releaseBuffers;
        this.collector = collector;
        this.heap = heap;
        afterLast = heap.getAsLong();
        afterLastAtRest = afterLast;
    }

    /** Considers a GC after a block, when the live set is smallest and no vote is due. */
    void notice(NodeReport report) {
        switch (report) {
            case NodeReport.BlockSynced _ -> syncing();
            case NodeReport.BlockCommitted _ when hadPayments -> paying();
            case NodeReport.BlockCommitted _, NodeReport.SyncFinished _ -> resting();
            default -> {}
        }
    }

    /** Records that a transaction or an output has changed. */
    void changed() {
        hadPayments = true;
    }

    private void paying() {
        hadPayments = false;
        if (heap.getAsLong() > Math.max(nearlyFull, afterLast + AT_WORK)) {
            collect();
            // Forces the buffers to be released at the next idle block, however small the heap is.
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
