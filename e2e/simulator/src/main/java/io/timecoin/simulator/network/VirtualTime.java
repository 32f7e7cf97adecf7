package io.timecoin.simulator.network;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Provides a virtual clock that jumps from one scheduled action to the next; ties run in scheduling order.
 *
 * <p>It is also the scheduler: in time order by default, or asynchronous after {@link #enableReordering}.
 */
public final class VirtualTime {
    /** A scheduled action. Nanoseconds since the start compare faster than instants. */
    private record ScheduledAction(long nanos, long number, Runnable action) implements Comparable<ScheduledAction> {
        @Override
        public int compareTo(ScheduledAction other) {
            int byTime = Long.compare(nanos, other.nanos);
            return byTime == 0 ? Long.compare(number, other.number) : byTime;
        }
    }

    private final PriorityQueue<ScheduledAction> plan = new PriorityQueue<>();
    private final Random random;
    private int choices = 1;
    private Instant now;
    private long nanos;
    private long planned;

    VirtualTime(Instant start, Random random) {
        this.now = start;
        this.random = random;
    }

    Instant now() {
        return now;
    }

    /** Returns the nanoseconds since the start. */
    long nanos() {
        return nanos;
    }

    /** Moves the start time back. Call this before any node has started. */
    public void setBack(Duration time) {
        now = now.minus(time);
    }

    /** Moves every wall clock ahead while no timer runs, as when all hosts sleep. */
    public void sleep(Duration time) {
        now = now.plus(time);
    }

    void after(Duration delay, Runnable action) {
        plan.add(new ScheduledAction(nanos + delay.toNanos(), planned++, action));
    }

    /** Picks each next action at random among this many of the earliest; overtaken actions run late. */
    public void enableReordering(int actions) {
        choices = actions;
    }

    /** Restores time-ordered scheduling. */
    public void disableReordering() {
        choices = 1;
    }

    boolean isOrdered() {
        return choices == 1;
    }

    /** Runs until the condition holds; false if it does not within the limit. */
    boolean runUntil(BooleanSupplier condition, Duration limit) {
        long end = nanos + limit.toNanos();
        while (!condition.getAsBoolean()) {
            ScheduledAction earliest = plan.peek();
            if (earliest == null || earliest.nanos() > end) {
                advanceTo(end);
                return condition.getAsBoolean();
            }
            ScheduledAction next = choose();
            advanceTo(next.nanos());
            next.action().run();
        }
        return true;
    }

    void run(Duration time) {
        runUntil(() -> false, time);
    }

    private void advanceTo(long later) {
        if (later > nanos) {
            now = now.plusNanos(later - nanos);
            nanos = later;
        }
    }

    private ScheduledAction choose() {
        if (isOrdered()) {
            return plan.remove();
        }
        List<ScheduledAction> candidates = new ArrayList<>();
        while (candidates.size() < choices && !plan.isEmpty()) {
            candidates.add(plan.remove());
        }
        ScheduledAction chosen = candidates.remove(candidates.size() == 1 ? 0 : random.nextInt(candidates.size()));
        plan.addAll(candidates);
        return chosen;
    }
}
