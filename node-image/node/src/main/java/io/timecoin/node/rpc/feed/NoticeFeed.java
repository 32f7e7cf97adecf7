package io.timecoin.node.rpc.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Delivers notifications to subscriptions. The event loop publishes them, so nothing here may block. */
public final class NoticeFeed {
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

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
            Notice made =
                    needsAddresses ? notice.get().withSubjects(addresses.get()) : notice.get();
            interested.forEach(subscription -> subscription.offer(made));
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

    void add(Subscription subscription) {
        subscriptions.add(subscription);
    }

    void remove(Subscription subscription) {
        subscriptions.remove(subscription);
    }
}
