package io.timecoin.simulator.network;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.Write;
import java.util.List;
import java.util.Random;

/** Lists the points around a batch write at which a process can crash. */
public enum CrashPoint {
    /** The batch is torn: none of it is on disk after the restart. */
    BEFORE_WRITE,
    /** Simulates a non-atomic store, unlike the real one: only the first half of the writes is on disk. */
    IN_THE_MIDDLE,
    /** The batch is on disk, and no message was sent. */
    AFTER_WRITE,
    /** The batch is on disk, and only some peers received its messages. */
    BETWEEN_SENDS;

    /** Picks one at random. */
    public static CrashPoint any(Random random) {
        return values()[random.nextInt(values().length)];
    }

    /** Returns the writes of the batch that reach the disk. */
    List<Write> survivingWrites(List<Write> batch) {
        return switch (this) {
            case BEFORE_WRITE -> List.of();
            case IN_THE_MIDDLE -> batch.subList(0, batch.size() / 2);
            case AFTER_WRITE, BETWEEN_SENDS -> batch;
        };
    }

    /** Returns what is left of a batch's actions at {@link #BETWEEN_SENDS}. */
    static List<NodeAction> halfOfTheSends(List<NodeAction> actions) {
        return actions.stream()
                .filter(NodeAction.Send.class::isInstance)
                .map(NodeAction.Send.class::cast)
                .<NodeAction>map(
                        send -> new NodeAction.Send(send.to().subList(0, send.to().size() / 2), send.message()))
                .toList();
    }
}
