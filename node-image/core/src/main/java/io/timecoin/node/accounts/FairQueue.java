package io.timecoin.node.accounts;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shares the event loop's time among senders, by start-time fair queueing. Work goes in its order of arrival until its
 * lane is a {@link #QUANTUM} ahead of the others. It is then deferred, and the lane that has had the least time goes
 * first. The lanes of the pool share the time of one lane in the same way. No time is left unused.
 *
 * <p>Not thread-safe.
 *
 * @param <T> a unit of work
 */
public final class FairQueue<T> {
    /** How far a lane may be ahead before it waits: some dozen ordinary messages. */
    public static final Duration QUANTUM = Duration.ofMillis(5);

    /** The most that one unit of work is charged. A longer one has more likely met a pause of the whole process. */
    static final Duration MAX_CHARGE = Duration.ofMillis(100);

    private static final long QUANTUM_NANOS = QUANTUM.toNanos();
    private static final long MAX_CHARGE_NANOS = MAX_CHARGE.toNanos();

    /** The work of one sender, which keeps its order. */
    public static final class Lane<T> {
        private final Deque<T> deferred = new ArrayDeque<>();
        private Level<T> level;

        /** The time that it has had, in nanoseconds on the scale of its level. */
        private long spent;

        private Lane(Level<T> level) {
            this.level = level;
        }

        public boolean hasDeferred() {
            return !deferred.isEmpty();
        }

        private boolean isClear() {
            return deferred.isEmpty() && spent <= level.floor + QUANTUM_NANOS;
        }

        private void charge(long nanos) {
            spent = Math.max(spent, level.floor) + nanos;
        }
    }

    /** Lanes that compete with each other. */
    private static final class Level<T> {
        final Set<Lane<T>> waiting = new LinkedHashSet<>();

        /** What an idle lane counts as having had, so that it cannot save time up. */
        long floor;

        @Nullable Lane<T> neediest() {
            Lane<T> neediest = null;
            for (Lane<T> lane : waiting) {
                if (neediest == null || lane.spent < neediest.spent) {
                    neediest = lane;
                }
            }
            return neediest;
        }

        void serve(Lane<T> lane) {
            floor = Math.max(floor, lane.spent - QUANTUM_NANOS);
        }
    }

    private final Level<T> own = new Level<>();
    private final Level<T> pooled = new Level<>();

    /** Stands for all pooled lanes among the others, and has no work itself. */
    private final Lane<T> pool = new Lane<>(own);

    private final Deque<T> due = new ArrayDeque<>();
    private final Predicate<T> needsNoTurn;

    /**
     * @param needsNoTurn tests for work that waits only for the earlier work of its lane
     */
    public FairQueue(Predicate<T> needsNoTurn) {
        this.needsNoTurn = needsNoTurn;
    }

    public Lane<T> newLane(boolean isPooled) {
        return new Lane<>(isPooled ? pooled : own);
    }

    /** Moves a lane into or out of the pool, with its deferred work. */
    public void setPooled(Lane<T> lane, boolean isPooled) {
        Level<T> next = isPooled ? pooled : own;
        if (lane.level != next) {
            if (lane.level.waiting.remove(lane)) {
                next.waiting.add(lane);
            }
            lane.level = next;
            lane.spent = next.floor;
        }
    }

    /** Whether work that arrives in this lane may go at once. If not, the caller must {@link #defer} it. */
    public boolean isClear(Lane<T> lane) {
        return lane.isClear() && (lane.level == own || (pool.isClear() && pooled.waiting.isEmpty()));
    }

    public void defer(Lane<T> lane, T work) {
        lane.spent = Math.max(lane.spent, lane.level.floor);
        lane.deferred.add(work);
        lane.level.waiting.add(lane);
        advance(lane);
    }

    /** Returns the deferred work whose turn it is, or null if there is none. Call it when no arrival may go. */
    public @Nullable T poll() {
        if (!due.isEmpty()) {
            return due.remove();
        }
        Lane<T> lane = own.neediest();
        if (!pooled.waiting.isEmpty() && (lane == null || pool.spent < lane.spent)) {
            own.serve(pool);
            lane = pooled.neediest();
        }
        if (lane == null) {
            return null;
        }
        lane.level.serve(lane);
        T work = lane.deferred.remove();
        advance(lane);
        return work;
    }

    private void advance(Lane<T> lane) {
        while (!lane.deferred.isEmpty() && needsNoTurn.test(lane.deferred.element())) {
            due.add(lane.deferred.remove());
        }
        if (lane.deferred.isEmpty()) {
            lane.level.waiting.remove(lane);
        }
    }

    /** Charges the time that a lane's work took. */
    public void charge(Lane<T> lane, long nanos) {
        long charged = Math.min(nanos, MAX_CHARGE_NANOS);
        lane.charge(charged);
        if (lane.level == pooled) {
            pool.charge(charged);
            // Peers that keep reconnecting would otherwise hold the floor down, and always go first.
            if (!pooled.waiting.isEmpty()) {
                pooled.floor += charged / (pooled.waiting.size() + 1);
            }
        }
    }
}
