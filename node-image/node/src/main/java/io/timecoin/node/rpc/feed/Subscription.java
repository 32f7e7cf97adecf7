package io.timecoin.node.rpc.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.http.MemoryBudget;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One client's subscription to one topic. Up to {@value #MAX_WAITING} notifications are queued for a slow client.
 * Further ones are dropped, as are those that exceed the memory budget, and the next delivered notification reports how
 * many were missed.
 */
final class Subscription {
    /** Holds the burst from one block, but not two seconds of notifications at the network's peak rate. */
    static final int MAX_WAITING = 1_024;

    /** Heap used by one queued event: an ID and a few short fields, as a JSON tree. */
    private static final int EVENT_BYTES = 512;

    private final String id;
    private final Topic topic;
    private final Set<String> subjects;
    private final boolean byAddress;
    private final Runnable wake;
    private final MemoryBudget.Lease memory;

    /** Holds events without their subjects, of which one block may have tens of thousands. */
    private final LinkedBlockingQueue<ObjectNode> waiting = new LinkedBlockingQueue<>(MAX_WAITING);

    private final AtomicLong missed = new AtomicLong();

    /** @param subjects selects the notifications that match any of them; empty for all */
    Subscription(
            String id,
            Topic topic,
            Set<String> subjects,
            MemoryBudget.Lease memory,
            Runnable wake) {
        this.id = id;
        this.topic = topic;
        this.subjects = Set.copyOf(subjects);
        this.byAddress =
                subjects.stream()
                        .anyMatch(subject ->
                                Subject.of(subject).equals(Optional.of(Subject.ADDRESS)));
        this.memory = memory;
        this.wake = wake;
    }

    boolean isByAddress() {
        return byAddress;
    }

    Topic topic() {
        return topic;
    }

    /** Queues a matching notification, or counts it as missed. Thread-safe. */
    void offer(Notice notice) {
        if (!subjects.isEmpty() && Collections.disjoint(subjects, notice.subjects())) {
            return;
        }
        if (!memory.tryGrow(EVENT_BYTES)) {
            missed.incrementAndGet();
        } else if (!waiting.offer(notice.event())) {
            memory.shrink(EVENT_BYTES);
            missed.incrementAndGet();
        }
        wake.run();
    }

    /** Returns the next event as a JSON-RPC notification, which is a request without an ID. */
    Optional<String> next() {
        Optional<ObjectNode> event = Optional.ofNullable(waiting.poll());
        event.ifPresent(_ -> memory.shrink(EVENT_BYTES));
        return event.map(this::notification);
    }

    /** Releases the subscription's memory, after which it accepts no more notifications. */
    void release() {
        memory.close();
    }

    private String notification(ObjectNode event) {
        ObjectNode notification = Json.object().put("jsonrpc", "2.0").put("method", "notice");
        notification
                .putObject("params")
                .put("subscription", id)
                .put("topic", topic.wireName())
                .put("missed", missed.getAndSet(0))
                .set("event", event);
        return Json.print(notification);
    }
}
