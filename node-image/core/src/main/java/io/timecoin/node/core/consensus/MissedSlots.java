package io.timecoin.node.core.consensus;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.step.Step;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Counts the slots whose block was committed after the next slot had opened. Blocks do not record their commit time, so
 * each node counts what it sees. Voters send their count with each heartbeat, and a node adopts the median once a
 * quorum has reported. All nodes thus converge, including those that were offline, reset or pruned, and fewer than a
 * third of the voters cannot skew the count.
 *
 * <p>The first blocks of a chain are late until its masternodes are up, so counting starts at the first timely block.
 */
public final class MissedSlots {
    private final Step<NodeEffect> step;

    /** For each voter at the same height, its count minus this node's. */
    private final SortedMap<PublicKey, Long> differences = new TreeMap<>();

    private long count;
    private boolean begun;

    /** Restores the persisted count; {@code begun} is whether the chain already has blocks. */
    MissedSlots(long stored, boolean begun, Step<NodeEffect> step) {
        this.count = stored;
        this.begun = begun;
        this.step = step;
    }

    public long count() {
        return count;
    }

    /**
     * Records a block that this node saw decided, and returns whether its slot was missed.
     *
     * @param late whether the next slot had already opened
     */
    boolean decided(boolean late) {
        boolean missed = late && begun;
        begun |= !late;
        if (missed) {
            change(count + 1);
        }
        return missed;
    }

    /** Records the count of a voter at the same height, and adopts the median once a quorum has reported. */
    public void countReported(PublicKey masternode, long theirs, int quorum) {
        differences.put(masternode, theirs - count);
        if (differences.size() + 1 < quorum) {
            return;
        }
        List<Long> sorted = Stream.concat(differences.values().stream(), LongStream.of(0).boxed()).sorted().toList();
        long middle = sorted.get((sorted.size() - 1) / 2);
        differences.clear();
        if (middle != 0) {
            change(count + middle);
        }
    }

    private void change(long changed) {
        count = changed;
        step.add(new Write.SaveMissedSlots(changed));
    }
}
