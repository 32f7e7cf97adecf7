package io.timecoin.node.rpc.feed;

import io.timecoin.node.rpc.http.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Delivers notifications to subscriptions. The event loop publishes them, so nothing here may block. */
public final class NoticeFeed {
    /**
     * The heap for unread notifications, in bytes. A block's are published faster than any client reads. The 14,000
     * payments of a full one take 2.5 MB for each topic, and 0.3 MB more for each subscription.
     */
    static final int BACKLOG_BYTES = 16 << 20;

    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final Backlog backlog = new Backlog(BACKLOG_BYTES);

    /**
     * Notifies all subscribers of the topic.
     *
     * @param notice evaluated only if the topic has a subscriber
     * @param addresses the addresses involved; evaluated only if a subscription filters by address
     */
    public void publish(Topic topic, Supplier<Notice> notice, Supplier<Stream<String>> addresses) {
        List<Subscription> interested = new ArrayList<>();
        boolean needsAddresses = false;
        for (Subscription subscription : subscriptions) {
            if (subscription.topic() == topic) {
                interested.add(subscription);
                needsAddresses |= subscription.isByAddress();
            }
        }
        if (!interested.isEmpty()) {
            Notice made = needsAddresses ? notice.get().withSubjects(addresses.get()) : notice.get();
            interested.removeIf(subscription -> !subscription.matches(made));
            deliver(made, interested);
        }
    }

    private void deliver(Notice notice, List<Subscription> recipients) {
        if (!recipients.isEmpty()) {
            backlog.add(Json.print(notice.event()), recipients.stream().map(Subscription::reader).toList());
            recipients.forEach(Subscription::wake);
        }
    }

    /** Returns whether the topic has a subscriber. */
    public boolean hasSubscribers(Topic topic) {
        for (Subscription subscription : subscriptions) {
            if (subscription.topic() == topic) {
                return true;
            }
        }
        return false;
    }

    Backlog backlog() {
        return backlog;
    }

    void add(Subscription subscription) {
        subscriptions.add(subscription);
    }

    void remove(Subscription subscription) {
        subscriptions.remove(subscription);
    }
}
