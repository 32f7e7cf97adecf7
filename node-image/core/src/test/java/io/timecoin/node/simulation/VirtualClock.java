package io.timecoin.node.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock that jumps from one scheduled action to the next. Ties run in the order in which they were scheduled. */
public final class VirtualClock {
    private record Scheduled(Instant at, long order, Runnable action) {}

    private final PriorityQueue<Scheduled> queue =
            new PriorityQueue<>(Comparator.comparing(Scheduled::at).thenComparingLong(Scheduled::order));
    private Instant now;
    private long scheduled;

    public VirtualClock(Instant start) {
        now = start;
    }

    public Instant now() {
        return now;
    }

    public void after(Duration delay, Runnable action) {
        at(now.plus(delay), action);
    }

    void at(Instant time, Runnable action) {
        queue.add(new Scheduled(time, scheduled++, action));
    }

    /** Runs the earliest action, which must exist. */
    public void runNext() {
        Scheduled next = queue.remove();
        now = next.at();
        next.action().run();
    }

    public void run(Duration duration) {
        Instant end = now.plus(duration);
        while (!queue.isEmpty() && !queue.element().at().isAfter(end)) {
            runNext();
        }
        now = end;
    }
}
