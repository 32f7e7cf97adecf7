package io.timecoin.node.rpc.feed;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Holds the events that subscribers have not read yet, each once for all of its readers. When it is full, the reader
 * that has waited longest loses the older half of its events, so a slow client cannot cause losses for a prompt one.
 * Thread-safe.
 */
final class Backlog {
    /** Heap used by an event besides its characters. */
    private static final int EVENT_BYTES = 72;

    /** Heap used by an event's place in one reader's queue. */
    private static final int PLACE_BYTES = 24;

    /**
     * A queue of up to this many events is cut last: it frees little, and a filter for rare events may have made it.
     */
    private static final int SHORT_QUEUE = 16;

    private static final Comparator<Reader> FIRST_TO_LOSE =
            Comparator.comparing((Reader reader) -> reader.length <= SHORT_QUEUE).thenComparingLong(Reader::oldest);

    private final long capacity;
    private final Set<Reader> readers = new LinkedHashSet<>();
    private long used;
    private long added;

    /**
     * @param capacity in bytes
     */
    Backlog(long capacity) {
        this.capacity = capacity;
    }

    /**
     * An event as one reader gets it.
     *
     * @param missed how many events the reader lost directly before this one
     */
    record Delivery(String json, long missed) {}

    /** Returns a new reader, which must be closed. */
    synchronized Reader open() {
        Reader reader = new Reader();
        readers.add(reader);
        return reader;
    }

    /** Queues an event for those of the recipients that are still open. */
    synchronized void add(String json, List<Reader> recipients) {
        Event event = new Event(json, added++);
        for (Reader reader : recipients) {
            if (readers.contains(reader)) {
                reader.append(event);
            }
        }
        while (used > capacity) {
            Reader slowest = Collections.min(readers, FIRST_TO_LOSE);
            // Half at once, so that the search for the slowest is rare.
            slowest.drop(Math.ceilDiv(slowest.length, 2));
        }
    }

    /** Returns the bytes that unread events take. */
    synchronized long used() {
        return used;
    }

    private static final class Event {
        private final String json;
        private final long number;
        private int unreadBy;

        private Event(String json, long number) {
            this.json = json;
            this.number = number;
        }

        private int bytes() {
            return EVENT_BYTES + json.length();
        }
    }

    /** The unread events of one subscription, oldest first. */
    final class Reader {
        /** Linked, because an array would keep the size of its largest burst. */
        private final Queue<Event> unread = new ConcurrentLinkedQueue<>();

        private int length;
        private long missed;

        private Reader() {}

        /** Removes and returns the oldest event, if any. */
        Optional<Delivery> next() {
            synchronized (Backlog.this) {
                if (length == 0) {
                    return Optional.empty();
                }
                Delivery delivery = new Delivery(removeOldest().json, missed);
                missed = 0;
                return Optional.of(delivery);
            }
        }

        /** Discards the unread events, and accepts no more. */
        void close() {
            synchronized (Backlog.this) {
                drop(length);
                readers.remove(this);
            }
        }

        private long oldest() {
            return length == 0 ? Long.MAX_VALUE : unread.element().number;
        }

        private void append(Event event) {
            unread.add(event);
            length++;
            used += PLACE_BYTES + (event.unreadBy == 0 ? event.bytes() : 0);
            event.unreadBy++;
        }

        private void drop(int count) {
            for (int i = 0; i < count; i++) {
                var _ = removeOldest();
            }
            missed += count;
        }

        private Event removeOldest() {
            Event event = unread.remove();
            length--;
            event.unreadBy--;
            used -= PLACE_BYTES + (event.unreadBy == 0 ? event.bytes() : 0);
            return event;
        }
    }
}
