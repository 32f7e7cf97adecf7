package io.timecoin.node.rpc.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Brings notices to those who have subscribed. The node's owner thread publishes, so nothing here waits. */
public final class NoticeFeed {
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

    /**
     * Tells all who have subscribed to the topic.
     *
     * @param notice asked for only if somebody has
     * @param addresses whose coins the notice concerns; asked for only if somebody has subscribed by address
     */
    public void publish(Topic topic, Supplier<Notice> notice, Supplier<Stream<String>> addresses) {
        List<Subscription> interested = new ArrayList<>();
        for (Subscription subscription : subscriptions) {
            if (subscription.topic() == topic) {
                interested.add(subscription);
            }
        }
        if (!interested.isEmpty()) {
            Notice made =
                    interested.stream().anyMatch(Subscription::isByAddress)
                            ? notice.get().about(addresses.get())
                            : notice.get();
            interested.forEach(subscription -> subscription.offer(made));
        }
    }

    /** Whether anybody has subscribed to the topic. */
    public boolean isWanted(Topic topic) {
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
