package io.timecoin.node.store.db;

/**
 * The memory that a store may use. Larger write buffers mean fewer compactions, and so less CPU for a payment.
 *
 * @param scale in units of 14 MB for the cache and the write buffers
 */
public record StoreMemory(int scale) {
    /** For a node with the default memory limit of 384 MiB, and for tools. */
    public static final StoreMemory DEFAULT = new StoreMemory(2);

    private static final long DEFAULT_HEAP = 160L << 20;

    /** A node gets 56 MB outside its heap with each 40 MB inside. */
    private static final long HEAP_PER_UNIT = 40L << 20;

    /** Reached with a memory limit of 1 GiB. More would lengthen the replay of the log at a start. */
    private static final int MAX_SCALE = 8;

    /** Derives it from the heap's limit in bytes, which is a fixed share of the node's memory. */
    public static StoreMemory besideHeap(long maxHeap) {
        return new StoreMemory(Math.clamp(DEFAULT.scale() + (maxHeap - DEFAULT_HEAP) / HEAP_PER_UNIT, 1, MAX_SCALE));
    }
}
