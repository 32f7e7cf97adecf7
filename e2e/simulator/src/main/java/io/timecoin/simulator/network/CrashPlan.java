package io.timecoin.simulator.network;

import io.timecoin.node.core.event.NodeEvent;
import java.util.Optional;
import java.util.function.Predicate;

/** Holds the next crash of a node, if one is planned: at a write, or before an event. */
final class CrashPlan {
    private Optional<CrashPoint> point = Optional.empty();
    private long writesLeft;
    private Optional<Predicate<NodeEvent>> trigger = Optional.empty();

    void atWrite(long afterWrites, CrashPoint moment) {
        cancel();
        point = Optional.of(moment);
        writesLeft = afterWrites;
    }

    void before(Predicate<NodeEvent> event) {
        cancel();
        trigger = Optional.of(event);
    }

    void cancel() {
        point = Optional.empty();
        trigger = Optional.empty();
    }

    boolean isEmpty() {
        return point.isEmpty() && trigger.isEmpty();
    }

    /** Counts a write, and returns the point of it at which the process dies, which ends the plan. */
    Optional<CrashPoint> dueAtWrite() {
        Optional<CrashPoint> due = writesLeft-- == 0 ? point : Optional.empty();
        due.ifPresent(_ -> cancel());
        return due;
    }

    /** Whether the process dies before it handles the event, which ends the plan. */
    boolean isDueBefore(NodeEvent event) {
        boolean isDue = trigger.isPresent() && trigger.get().test(event);
        if (isDue) {
            cancel();
        }
        return isDue;
    }
}
