package io.timecoin.node.core.rules;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.ChainState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Remembers the timestamps of the blocks that the voters have signed last. A height says nothing about the time, and
 * the store may have pruned such a block.
 */
final class BlockTimes {
    private final NavigableMap<Long, Instant> times = new TreeMap<>();

    /** Begins with the head at startup. Nothing is known about the signers of the blocks up to it. */
    BlockTimes(ChainState head) {
        times.put(head.height(), head.time());
    }

    /**
     * Adds the next block, and forgets those that {@link #since} will not be asked about.
     *
     * @param signed the heights that the voters have signed last
     */
    void add(Block block, Collection<Long> signed) {
        Set<Long> needed = new TreeSet<>(Set.of(times.lastKey()));
        signed.forEach(height -> needed.add(entryOf(height).getKey()));
        times.keySet().retainAll(needed);
        times.put(block.height(), Instant.ofEpochSecond(block.header().timestamp()));
    }

    /** Returns the time from the block at this height to the newest, or less if that block is forgotten. */
    Duration since(long height) {
        return Duration.between(entryOf(height).getValue(), times.lastEntry().getValue());
    }

    private Map.Entry<Long, Instant> entryOf(long height) {
        return Optional.ofNullable(times.ceilingEntry(height)).orElseGet(times::lastEntry);
    }
}
