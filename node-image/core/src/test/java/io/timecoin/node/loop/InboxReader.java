package io.timecoin.node.loop;

import io.timecoin.node.core.event.NodeEvent;
import java.time.Duration;

/** Takes events from an inbox in place of the event loop, for tests of the code that fills it. */
public record InboxReader(Inbox inbox) {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Waits for the next event and marks it as handled; fails if none comes. */
    public NodeEvent next() {
        try {
            if (inbox.poll(PATIENCE.toNanos()) instanceof Inbox.Entry.Event(NodeEvent event, Runnable handled)) {
                handled.run();
                return event;
            }
            throw new AssertionError("no event within " + PATIENCE);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
