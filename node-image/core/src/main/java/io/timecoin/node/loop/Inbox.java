package io.timecoin.node.loop;

import io.timecoin.node.accounts.FairQueue;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Queues events and queries for the event loop, which takes them in their order of arrival unless a sender has had more
 * than its share of the loop's time ({@link FairQueue}). Backpressure bounds it: a socket is not read while its account
 * is full of unhandled messages, and each query blocks its caller.
 *
 * <p>Any thread may add entries and read the size and the delay. Only the loop's thread may call the other methods.
 */
public final class Inbox {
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

    /** Compared by identity. */
    private static final class Queued {
        final Entry entry;
        final long sinceNanos;

        /** The lane that pays for it, once it has one. */
        FairQueue.@Nullable Lane<Queued> lane;

        Queued(Entry entry, long sinceNanos) {
            this.entry = entry;
            this.sinceNanos = sinceNanos;
        }
    }

    private final BlockingQueue<Queued> arrivals = new LinkedBlockingQueue<>();

    /** The end of a connection frees its slot, so it does not wait for a turn. */
    private final FairQueue<Queued> turns =
            new FairQueue<>(queued ->
                    queued.entry instanceof Entry.Event(NodeEvent event, _) && Lanes.endedBy(event).isPresent());

    private final Lanes<Queued> lanes = new Lanes<>(turns);
    private final LoopClock clock;

    /** The deferred entries that {@link #lookAhead} has not returned, oldest first. */
    private final Set<Queued> unseen = new LinkedHashSet<>();

    private final AtomicInteger deferred = new AtomicInteger();
    private volatile long lastTakenSinceNanos;
    private FairQueue.Lane<Queued> lastLane = lanes.local();

    /** How many further entries {@link #lookAhead} has covered. */
    private int seenAhead;

    /** How many of the leading arrivals it has covered. */
    private int seenArrivals;

    public Inbox(LoopClock clock) {
        this.clock = clock;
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
        arrivals.add(new Queued(entry, clock.nanoTime()));
    }

    public int size() {
        return arrivals.size() + deferred.get();
    }

    /**
     * Returns how long entries wait: the oldest that has not been deferred or, while others have, the last that was
     * taken. It keeps growing while the event loop is stuck.
     */
    public Duration delay() {
        Queued oldest = arrivals.peek();
        long now = clock.nanoTime();
        return Duration.ofNanos(
                Math.max(
                        oldest == null ? 0 : now - oldest.sinceNanos,
                        deferred.get() == 0 ? 0 : now - lastTakenSinceNanos));
    }

    /**
     * Returns the oldest events, which are probably next, without removing them. It returns each at most once, and none
     * while few are queued.
     */
    List<NodeEvent> lookAhead() {
        if (seenAhead > 0 || size() < MIN_LOOK_AHEAD) {
            return List.of();
        }
        List<NodeEvent> events = new ArrayList<>();
        for (Iterator<Queued> next = unseen.iterator(); seenAhead < MAX_LOOK_AHEAD && next.hasNext(); next.remove()) {
            see(next.next(), events);
        }
        Iterator<Queued> next = arrivals.iterator();
        for (int i = 0; seenAhead < MAX_LOOK_AHEAD && next.hasNext(); i++) {
            Queued arrival = next.next();
            if (i == seenArrivals) {
                seenArrivals++;
                see(arrival, events);
            }
        }
        return List.copyOf(events);
    }

    private void see(Queued queued, List<NodeEvent> events) {
        seenAhead++;
        if (queued.entry instanceof Entry.Event(NodeEvent event, _)) {
            events.add(event);
        }
    }

    /** Returns the next entry, or null if there is none. */
    @Nullable Entry poll() {
        return next(arrivals.poll());
    }

    /** Returns the next entry, or null on timeout. */
    @Nullable Entry poll(long nanos) throws InterruptedException {
        return deferred.get() > 0 ? poll() : next(arrivals.poll(nanos, TimeUnit.NANOSECONDS));
    }

    /** Charges the time that the last entry took to its sender. */
    void charge(long nanos) {
        turns.charge(lastLane, nanos);
    }

    /** Follows what the node has decided about a connection. */
    void performed(NodeAction.NetworkAction action) {
        lanes.performed(action);
    }

    private @Nullable Entry next(@Nullable Queued first) {
        for (Queued arrival = first; arrival != null; arrival = arrivals.poll()) {
            boolean isSeen = seenArrivals > 0;
            seenArrivals = Math.max(0, seenArrivals - 1);
            FairQueue.Lane<Queued> lane =
                    arrival.entry instanceof Entry.Event(NodeEvent event, _) ? lanes.assign(event) : lanes.local();
            arrival.lane = lane;
            if (!turns.isClear(lane)) {
                defer(lane, arrival);
                if (!isSeen) {
                    unseen.add(arrival);
                }
            } else if (!waitsForItsConnection(arrival)) {
                return take(arrival);
            }
        }
        for (Queued waited = turns.poll(); waited != null; waited = turns.poll()) {
            deferred.decrementAndGet();
            unseen.remove(waited);
            if (!waitsForItsConnection(waited)) {
                return take(waited);
            }
        }
        return null;
    }

    /** Defers the end of a connection behind its last payments, and returns whether there were any. */
    private boolean waitsForItsConnection(Queued queued) {
        Optional<FairQueue.Lane<Queued>> lane =
                queued.entry instanceof Entry.Event(NodeEvent event, _)
                        ? lanes.unfinishedBefore(event)
                        : Optional.empty();
        lane.ifPresent(earlier -> defer(earlier, queued));
        return lane.isPresent();
    }

    private void defer(FairQueue.Lane<Queued> lane, Queued queued) {
        turns.defer(lane, queued);
        deferred.incrementAndGet();
    }

    private Entry take(Queued queued) {
        seenAhead = Math.max(0, seenAhead - 1);
        lastLane = Objects.requireNonNull(queued.lane);
        lastTakenSinceNanos = queued.sinceNanos;
        if (queued.entry instanceof Entry.Event(NodeEvent event, _)) {
            lanes.taken(event);
        }
        return queued.entry;
    }
}
