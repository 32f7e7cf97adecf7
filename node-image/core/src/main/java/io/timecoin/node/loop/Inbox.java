package io.timecoin.node.loop;

import io.timecoin.node.core.event.NodeEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queues events and queries for the event loop. Backpressure bounds it: socket reads pause between a high and a low
 * watermark, and each query blocks its caller.
 */
public final class Inbox {
    /** Queue size at which socket reads pause: about half a second of work. */
    static final int PAUSE_AT = 4_096;

    /** Queue size at which reads resume, low enough to prevent flapping. */
    static final int RESUME_AT = 1_024;

    /** Queue size from which a batch read is cheaper than single ones. */
    static final int MIN_LOOK_AHEAD = 4;

    /** Entries that one {@link #lookAhead} covers: a tick's worth. */
    static final int MAX_LOOK_AHEAD = 256;

    /** A unit of work for the event loop. */
    sealed interface Entry {
        /**
         * An event for the state machine.
         *
         * @param handled run by the event loop after it has processed the event
         */
        record Event(NodeEvent event, Runnable handled) implements Entry {}

        /** A query that the event loop runs for a waiting caller. */
        record Query(FutureTask<?> task) implements Entry {}
    }

    private record Queued(Entry entry, long sinceNanos) {}

    private final BlockingQueue<Queued> queue = new LinkedBlockingQueue<>();
    private final LoopClock clock;
    private final Runnable pause;
    private final Runnable resume;
    private boolean paused;

    /** How many of the leading entries {@link #lookAhead} has covered. */
    private int seenAhead;

    /** Both callbacks run under a lock and must not block. */
    public Inbox(LoopClock clock, Runnable pause, Runnable resume) {
        this.clock = clock;
        this.pause = pause;
        this.resume = resume;
    }

    /** Never blocks: data already read from a socket is always accepted. */
    public void add(NodeEvent event) {
        add(event, () -> {});
    }

    /** Never blocks; the event loop runs the callback after it has processed the event. */
    public void add(NodeEvent event, Runnable handled) {
        add(new Entry.Event(event, handled));
    }

    /** Never blocks. */
    void add(FutureTask<?> question) {
        add(new Entry.Query(question));
    }

    private void add(Entry entry) {
        queue.add(new Queued(entry, clock.nanoTime()));
        if (queue.size() >= PAUSE_AT) {
            updateBackpressure();
        }
    }

    public int size() {
        return queue.size();
    }

    /** Returns how long the oldest entry has waited. It keeps growing while the event loop is stuck. */
    public Duration delay() {
        Queued oldest = queue.peek();
        return Duration.ofNanos(oldest == null ? 0 : clock.nanoTime() - oldest.sinceNanos());
    }

    /**
     * Returns the events that are next in line, without removing them. It returns each at most once, and none while few
     * are queued. Only the polling thread may call it.
     */
    List<NodeEvent> lookAhead() {
        if (seenAhead > 0 || queue.size() < MIN_LOOK_AHEAD) {
            return List.of();
        }
        List<NodeEvent> events = new ArrayList<>();
        for (Iterator<Queued> next = queue.iterator(); seenAhead < MAX_LOOK_AHEAD && next.hasNext(); seenAhead++) {
            if (next.next().entry() instanceof Entry.Event(NodeEvent event, _)) {
                events.add(event);
            }
        }
        return events;
    }

    /** Returns the next entry, or null if the queue is empty. */
    @Nullable Entry poll() {
        return taken(queue.poll());
    }

    /** Returns the next entry, or null on timeout. */
    @Nullable Entry poll(long nanos) throws InterruptedException {
        return taken(queue.poll(nanos, TimeUnit.NANOSECONDS));
    }

    private @Nullable Entry taken(@Nullable Queued queued) {
        seenAhead = Math.max(0, seenAhead - 1);
        if (queue.size() <= RESUME_AT) {
            updateBackpressure();
        }
        return queued == null ? null : queued.entry();
    }

    /** Pauses or resumes reads to match the queue size. Synchronized so that the last callback is the right one. */
    private synchronized void updateBackpressure() {
        int size = queue.size();
        if (!paused && size >= PAUSE_AT) {
            paused = true;
            pause.run();
        } else if (paused && size <= RESUME_AT) {
            paused = false;
            resume.run();
        }
    }
}
