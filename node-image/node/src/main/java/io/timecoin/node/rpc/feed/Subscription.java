package io.timecoin.node.rpc.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.http.MemoryBudget;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/** One client's subscription to one topic. A notification reports how many before it the {@link Backlog} dropped. */
final class Subscription {
    private final String id;
    private final Topic topic;
    private final Set<String> subjects;
    private final boolean byAddress;
    private final Runnable wake;
    private final MemoryBudget.Lease memory;
    private final Backlog.Reader reader;

    /**
     * @param subjects selects the notifications that match any of them; empty for all
     */
    Subscription(
            String id,
            Topic topic,
            Set<String> subjects,
            MemoryBudget.Lease memory,
            Backlog.Reader reader,
            Runnable wake) {
        this.id = id;
        this.topic = topic;
        this.subjects = Set.copyOf(subjects);
        this.byAddress =
                subjects.stream().anyMatch(subject -> Subject.of(subject).equals(Optional.of(Subject.ADDRESS)));
        this.memory = memory;
        this.reader = reader;
        this.wake = wake;
    }

    boolean isByAddress() {
        return byAddress;
    }

    Topic topic() {
        return topic;
    }

    Backlog.Reader reader() {
        return reader;
    }

    boolean matches(Notice notice) {
        return subjects.isEmpty() || !Collections.disjoint(subjects, notice.subjects());
    }

    /** Signals the client that an event is queued. Thread-safe. */
    void wake() {
        wake.run();
    }

    /** Returns the next event as a JSON-RPC notification, which is a request without an ID. */
    Optional<String> next() {
        return reader.next().map(this::notification);
    }

    /** Releases the subscription's memory, after which it accepts no more notifications. */
    void release() {
        reader.close();
        memory.close();
    }

    private String notification(Backlog.Delivery delivery) {
        ObjectNode notification = Json.object().put("jsonrpc", "2.0").put("method", "notice");
        notification
                .putObject("params")
                .put("subscription", id)
                .put("topic", topic.wireName())
                .put("missed", delivery.missed())
                .putRawValue("event", new RawValue(delivery.json()));
        return Json.print(notification);
    }
}
