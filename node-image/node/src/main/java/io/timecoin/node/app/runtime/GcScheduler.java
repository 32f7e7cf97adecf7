package io.timecoin.node.app.runtime;

import io.timecoin.node.core.event.NodeReport;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Triggers a full GC when the heap has grown. Objects that live for a block or two are promoted to the old generation,
 * which the JVM collects only when the heap is full, so about 100 MB of garbage would stay resident. While payments
 * flow, it waits until the heap is two thirds full, because the pause delays them. It then also waits a while after the
 * block: all masternodes commit together, and payments stay instant only if a quorum does not pause together.
 */
final class GcScheduler {
    /** Heap growth in bytes that triggers a GC on a busy node. */
    static final long BUSY_THRESHOLD = 24L << 20;

    /** Heap growth in bytes that triggers a GC on an idle node, where the pause delays nothing. */
    static final long IDLE_THRESHOLD = 6L << 20;

    /** A GC waits this long after a block: while the block is indexed, the pause would last twice as long. */
    private static final Duration INDEXING = Duration.ofSeconds(5);

    /** That wait is at most the block interval divided by this; short intervals have small blocks. */
    private static final int INDEXING_DIVISOR = 10;

    /** The longest further delay: fifty pauses long, so that those of different nodes rarely overlap. */
    private static final Duration MAX_JITTER = Duration.ofSeconds(10);

    /** That delay is also less than the block interval divided by this. */
    private static final int JITTER_DIVISOR = 3;

    /** Heap bytes above which payments accept a pause: with its default heap full, a node would use over 300 MB. */
    private final long nearlyFull;

    private final Runnable collector;
    private final Runnable releaseBuffers;
    private final LongSupplier heap;
    private final LongSupplier nanoTime;
    private final Supplier<Duration> delay;
    private long afterLast;
    private long afterLastAtRest;
    private boolean hadPayments;

    /** When the postponed GC of a busy node is due. */
    private OptionalLong due = OptionalLong.empty();

    /**
     * @param collector runs a full GC and returns the freed memory to the operating system
     * @param releaseBuffers releases other working memory when the node becomes idle
     * @param heap the committed heap in bytes
     * @param maxHeap the maximum heap in bytes
     * @param delay how long after a block a busy node collects
     */
    GcScheduler(
            Runnable collector,
            Runnable releaseBuffers,
            LongSupplier heap,
            long maxHeap,
            LongSupplier nanoTime,
            Supplier<Duration> delay) {
        this.nanoTime = nanoTime;
        this.delay = delay;
        this.nearlyFull = maxHeap / 3 * 2;
        this.releaseBuffers = releaseBuffers;
        this.collector = collector;
        this.heap = heap;
        afterLast = heap.getAsLong();
        afterLastAtRest = afterLast;
    }

    /** Returns a random delay that ends well before the next block's votes. */
    static Duration randomDelay(Duration blockInterval) {
        long indexing = Math.min(INDEXING.toNanos(), blockInterval.toNanos() / INDEXING_DIVISOR);
        long jitter = Math.min(MAX_JITTER.toNanos(), blockInterval.toNanos() / JITTER_DIVISOR);
        return Duration.ofNanos(indexing + ThreadLocalRandom.current().nextLong(jitter));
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
        collectIfDue();
    }

    private void collectUnderLoad() {
        hadPayments = false;
        if (heap.getAsLong() > Math.max(nearlyFull, afterLast + BUSY_THRESHOLD) && due.isEmpty()) {
            due = OptionalLong.of(nanoTime.getAsLong() + delay.get().toNanos());
        }
        collectIfDue();
    }

    private void collectIfDue() {
        if (due.isPresent() && nanoTime.getAsLong() - due.getAsLong() >= 0) {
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
        due = OptionalLong.empty();
        collector.run();
        afterLast = heap.getAsLong();
    }
}
