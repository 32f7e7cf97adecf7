package io.timecoin.node.loop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;

/**
 * Tracks the event loop's pending timers. Arming a timer that is already pending restarts it.
 *
 * @param <T> the timer's key, compared by value
 */
final class Timers<T> {
    /** Replaced entries stay queued until due; above this size they are purged once they are the majority. */
    private static final int CLEAN_ABOVE = 1_024;

    private record Entry<T>(T timer, long deadline, long sequence) implements Comparable<Entry<T>> {
        @Override
        public int compareTo(Entry<T> other) {
            // Nanoseconds may wrap around, so they are compared by their difference.
            int byTime = Long.compare(deadline - other.deadline, 0);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }

    private final PriorityQueue<Entry<T>> queue = new PriorityQueue<>();
    private final Map<T, Entry<T>> armed = new LinkedHashMap<>();
    private long sequence;

    /** Starts or restarts a timer; a delay of zero or less is due at once. */
    void arm(T timer, Duration delay, long nanoTime) {
        Entry<T> entry = new Entry<>(timer, nanoTime + delay.toNanos(), sequence++);
        armed.put(timer, entry);
        queue.add(entry);
        if (queue.size() > CLEAN_ABOVE && queue.size() > 2 * armed.size()) {
            queue.removeIf(this::isReplaced);
        }
    }

    /** Returns the nanoseconds until the next timer is due, at least zero; empty if none is pending. */
    OptionalLong nanosToNext(long nanoTime) {
        dropReplaced();
        Entry<T> next = queue.peek();
        return next == null ? OptionalLong.empty() : OptionalLong.of(Math.max(0, next.deadline() - nanoTime));
    }

    /** Removes and returns the timers that are due, earliest first. */
    List<T> takeDue(long nanoTime) {
        List<T> due = new ArrayList<>();
        dropReplaced();
        while (!queue.isEmpty() && queue.peek().deadline() - nanoTime <= 0) {
            T timer = queue.remove().timer();
            armed.remove(timer);
            due.add(timer);
            dropReplaced();
        }
        return due;
    }

    boolean isArmed(T timer) {
        return armed.containsKey(timer);
    }

    /** Returns the queue size, including replaced entries. */
    int size() {
        return queue.size();
    }

    private void dropReplaced() {
        while (!queue.isEmpty() && isReplaced(queue.peek())) {
            queue.remove();
        }
    }

    private boolean isReplaced(Entry<T> entry) {
        return !entry.equals(armed.get(entry.timer()));
    }
}
