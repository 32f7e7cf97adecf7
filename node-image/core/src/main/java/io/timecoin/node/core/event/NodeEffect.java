package io.timecoin.node.core.event;

import io.timecoin.node.shutdown.ShutdownReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An effect that the node asks its host to perform, in order. Every {@link Write} must be on disk before any other
 * effect is performed, or the node could double-sign after a crash (consensus.md, Blocks, persist before send).
 */
public sealed interface NodeEffect permits Write, NodeAction, NodeEffect.Arm, NodeEffect.Restart, NodeEffect.Stop {
    /** Delivers {@link NodeEvent.TimerFired} after the delay, replacing an equal timer that is already armed. */
    record Arm(NodeTimer timer, Duration delay) implements NodeEffect {}

    /** Returns the writes among these effects, which must be synced as one batch before the rest are performed. */
    static List<Write> writes(List<NodeEffect> effects) {
        List<Write> writes = new ArrayList<>();
        for (NodeEffect effect : effects) {
            if (effect instanceof Write write) {
                writes.add(write);
            }
        }
        return writes;
    }

    /** Restarts the node, because {@link Write.Rebuild} has prepared the store or the genesis was fetched. */
    record Restart() implements NodeEffect {}

    /** Ends the process after a requested shutdown, once all earlier messages have been sent. */
    record Stop(ShutdownReason reason) implements NodeEffect {}
}
