package io.timecoin.node.app.runtime;

import io.timecoin.node.core.event.NodeReport;
import java.util.function.LongSupplier;

/**
 * Triggers a full GC when the heap has grown. Objects that live for a block or two are promoted to the old generation,
 * which the JVM collects only when the heap is full, so about 100 MB of garbage would stay resident. While payments
 * flow, it waits until the heap is two thirds full, because the pause delays them.
 */
final class GcScheduler {
    /** Heap growth in bytes that triggers a GC on a busy node. */
    static final long BUSY_THRESHOLD = 24L << 20;

    /** Heap growth in bytes that triggers a GC on an idle node, where the pause delays nothing. */
    static final long IDLE_THRESHOLD = 6L << 20;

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
    GcScheduler(Runnable collector, Runnable releaseBuffers, LongSupplier heap, long maxHeap) {
        this.nearlyFull = maxHeap / 3 * 2;
        this.releaseBuffers = releaseBuffers;
        this.collector = collector;
        this.heap = heap;
        afterLast = heap.getAsLong();
        afterLastAtRest = afterLast;
    }

    /** Considers a GC after a block, when the live set is smallest and no vote is due. */
    void onReport(NodeReport report) {
        switch (report) {
            case NodeReport.BlockSynced _ -> collectWhileSyncing();
            case NodeReport.BlockCommitted _ when hadPayments -> collectUnderLoad();
            case NodeReport.BlockCommitted _, NodeReport.SyncFinished _ -> collectWhenIdle();
            default -> {}
        }
    }

    /** Records that a transaction or an output has changed. */
    void onPaymentActivity() {
        hadPayments = true;
    }

    private void collectUnderLoad() {
        hadPayments = false;
        if (heap.getAsLong() > Math.max(nearlyFull, afterLast + BUSY_THRESHOLD)) {
            collect();
            // Forces the buffers to be released at the next idle block, however small the heap is.
            afterLastAtRest = 0;
        }
    }

    private void collectWhileSyncing() {
        if (heap.getAsLong() > afterLast + BUSY_THRESHOLD) {
            collect();
        }
    }

    private void collectWhenIdle() {
        if (heap.getAsLong() > afterLastAtRest + IDLE_THRESHOLD) {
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
