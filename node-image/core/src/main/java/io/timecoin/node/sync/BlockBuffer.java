package io.timecoin.node.sync;

import io.timecoin.node.accounts.Footprint;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.peers.api.ConnectionId;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Buffers downloaded blocks, up to {@link #MAX_BYTES}, until they can be verified. */
final class BlockBuffer {
    /** Serialized size of two full blocks, which take about 25 MB of heap. */
    static final long MAX_BYTES = 8L << 20;

    /** A valid block takes less than this many times its size in heap. A heavier one is counted by its heap. */
    private static final int HEAP_PER_BYTE = 3;

    record Fetched(CertifiedBlock block, ConnectionId from, long bytes) {}

    private final NavigableMap<Long, Fetched> blocks = new TreeMap<>();
    private long bytes;
    private long lastAnswerBytes;

    /** Adds a response. The highest blocks beyond the budget are dropped and downloaded again later. */
    void add(ConnectionId from, List<CertifiedBlock> answer) {
        lastAnswerBytes = 0;
        for (CertifiedBlock block : answer) {
            Fetched fetched = new Fetched(block, from, Math.max(block.size(), Footprint.of(block) / HEAP_PER_BYTE));
            lastAnswerBytes += fetched.bytes();
            if (blocks.putIfAbsent(block.height(), fetched) == null) {
                bytes += fetched.bytes();
            }
        }
        lastAnswerBytes = Math.min(lastAnswerBytes, MAX_BYTES);
        while (bytes > MAX_BYTES && blocks.size() > 1) {
            bytes -= blocks.pollLastEntry().getValue().bytes();
        }
    }

    /** Whether this many more responses would fit, assuming each is as large as the last. */
    boolean hasRoomFor(long answers) {
        return bytes + answers * lastAnswerBytes <= MAX_BYTES;
    }

    boolean contains(long height) {
        return blocks.containsKey(height);
    }

    /** Removes and returns the block at this height, which must be there. */
    Fetched take(long height) {
        Fetched taken = Objects.requireNonNull(blocks.remove(height));
        bytes -= taken.bytes();
        return taken;
    }

    void dropUpTo(long height) {
        while (!blocks.isEmpty() && blocks.firstKey() <= height) {
            bytes -= blocks.pollFirstEntry().getValue().bytes();
        }
    }

    void clear() {
        blocks.clear();
        bytes = 0;
    }
}
