package io.timecoin.node.rpc.feed;

import static io.timecoin.node.rpc.jsonrpc.Method.Access.CLIENT;
import static io.timecoin.node.rpc.jsonrpc.Method.Weight.LIGHT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.timecoin.node.rpc.http.MemoryBudget;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.ErrorCode;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.jsonrpc.Parameters;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Holds one client's subscriptions, and implements {@code subscribe} and {@code unsubscribe}. Thread-safe. */
public final class SubscribedClient {
    /** Maximum subscriptions per client: several for each topic. */
    private static final int MAX_SUBSCRIPTIONS = 32;

    /** Maximum subjects per subscription: enough for the addresses of a large wallet. */
    private static final int MAX_SUBJECTS = 1_000;

    /** Heap used by one subject: an outpoint string in a set. */
    private static final int SUBJECT_BYTES = 128;

    private final NoticeFeed feed;
    private final MemoryBudget budget;
    private final Runnable wake;
    private final Map<String, Subscription> subscriptions = new LinkedHashMap<>();
    private long made;
    private boolean closed;

    /**
     * @param wake called when a notification may be ready
     */
    public SubscribedClient(NoticeFeed feed, MemoryBudget budget, Runnable wake) {
        this.budget = budget;
        this.feed = feed;
        this.wake = wake;
    }

    /** Returns the {@code subscribe} and {@code unsubscribe} methods bound to this client. */
    public List<Method> methods() {
        return List.of(
                new Method("subscribe", CLIENT, LIGHT, List.of("topic", "subjects"), this::subscribe),
                new Method("unsubscribe", CLIENT, LIGHT, List.of("subscription"), this::unsubscribe));
    }

    /** Returns failing stubs of the same methods, for plain HTTP, which cannot push notifications. */
    public static List<Method> unavailable() {
        return List.of(
                new Method("subscribe", CLIENT, LIGHT, List.of("topic", "subjects"), SubscribedClient::refuse),
                new Method("unsubscribe", CLIENT, LIGHT, List.of("subscription"), SubscribedClient::refuse));
    }

    private static JsonNode refuse(Parameters parameters) throws CallException {
        throw new CallException(ErrorCode.INVALID_REQUEST, "subscriptions need a WebSocket: open one at /ws");
    }

    private synchronized JsonNode subscribe(Parameters parameters) throws CallException {
        String name = parameters.text("topic");
        Topic topic =
                Topic.ofWireName(name)
                        .orElseThrow(() ->
                                new CallException(
                                        ErrorCode.INVALID_PARAMETER,
                                        "no topic " + name + ": there are " + Topic.names()));
        Set<String> subjects = new LinkedHashSet<>(parameters.optionalStrings("subjects", MAX_SUBJECTS));
        for (String subject : subjects) {
            if (Subject.of(subject).filter(topic.subjects()::contains).isEmpty()) {
                throw new CallException(
                        ErrorCode.INVALID_PARAMETER,
                        "the topic %s cannot be filtered by \"%s\": its subjects are %s"
                                .formatted(
                                        name,
                                        subject,
                                        topic.subjects().stream()
                                                .map(Subject::description)
                                                .collect(Collectors.joining(" and "))));
            }
        }
        if (closed || subscriptions.size() >= MAX_SUBSCRIPTIONS) {
            throw new CallException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "a client has at most " + MAX_SUBSCRIPTIONS + " subscriptions: unsubscribe from one first");
        }
        MemoryBudget.Lease memory = budget.lease();
        if (!memory.tryGrow((long) SUBJECT_BYTES * subjects.size())) {
            throw new CallException(
                    ErrorCode.BUSY, "the RPC memory limit is reached: try again, or use fewer subjects");
        }
        String id = Long.toString(++made);
        Subscription subscription = new Subscription(id, topic, subjects, memory, feed.backlog().open(), wake);
        subscriptions.put(id, subscription);
        feed.add(subscription);
        return TextNode.valueOf(id);
    }

    private synchronized JsonNode unsubscribe(Parameters parameters) throws CallException {
        Subscription ended = subscriptions.remove(parameters.text("subscription"));
        if (ended != null) {
            end(ended);
        }
        return BooleanNode.valueOf(ended != null);
    }

    /** Returns the next queued notification, if any. */
    public synchronized Optional<String> next() {
        for (Subscription subscription : subscriptions.values()) {
            Optional<String> next = subscription.next();
            if (next.isPresent()) {
                return next;
            }
        }
        return Optional.empty();
    }

    /** Ends all subscriptions and rejects new ones. */
    public synchronized void close() {
        closed = true;
        subscriptions.values().forEach(this::end);
        subscriptions.clear();
    }

    private void end(Subscription subscription) {
        feed.remove(subscription);
        subscription.release();
    }
}
