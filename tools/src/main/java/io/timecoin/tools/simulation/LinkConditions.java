package io.timecoin.tools.simulation;

import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;

/** Holds the current latency, bandwidth, partitions and message loss of a simulated network. */
final class LinkConditions {
    private static final Duration FASTEST = Duration.ofMillis(1);
    private static final Duration SLOWEST = Duration.ofMillis(3);

    /** The highest latency that counts as healthy: about that between continents. */
    private static final Duration TOLERABLE = Duration.ofMillis(100);

    /** Selects the messages to drop. */
    interface Loss {
        boolean affects(VirtualNode from, VirtualNode to, Message message);
    }

    private final Random random;
    private Duration fastest = FASTEST;
    private Duration slowest = SLOWEST;
    private OptionalLong uplink = OptionalLong.empty();
    private List<Set<VirtualNode>> islands = List.of();
    private Set<VirtualNode> strangers = Set.of();
    private Optional<Loss> loss = Optional.empty();

    LinkConditions(Random random) {
        this.random = random;
    }

    /** Sets the range of message latency. */
    void latency(Duration least, Duration most) {
        fastest = least;
        slowest = most;
    }

    /** Restores the default latency of 1 to 3 ms. */
    void usualLatency() {
        latency(FASTEST, SLOWEST);
    }

    /** Limits each node's outbound bandwidth across all its connections; the default is unlimited. */
    void bandwidth(long bitsPerSecond) {
        uplink = OptionalLong.of(bitsPerSecond);
    }

    /** Returns the outbound limit in bits per second, if any. */
    OptionalLong uplink() {
        return uplink;
    }

    Duration nextLatency() {
        return Duration.ofNanos(random.nextLong(fastest.toNanos(), slowest.toNanos() + 1));
    }

    /** Partitions each of these sets from all nodes outside it. */
    void separate(List<Set<VirtualNode>> sets) {
        islands = sets.stream().map(Set::copyOf).toList();
    }

    /** Blocks the links among these nodes; all other nodes still reach them. */
    void estrange(Set<VirtualNode> nodes) {
        strangers = Set.copyOf(nodes);
    }

    /** Drops these messages while their connections stay open. */
    void lose(Loss messages) {
        loss = Optional.of(messages);
    }

    void loseNothing() {
        loss = Optional.empty();
    }

    boolean loses(VirtualNode from, VirtualNode to, Message message) {
        return loss.isPresent() && loss.get().affects(from, to, message);
    }

    /** Whether all nodes reach each other with no loss and tolerable latency. */
    boolean areGood() {
        return islands.isEmpty()
                && loss.isEmpty()
                && strangers.isEmpty()
                && slowest.compareTo(TOLERABLE) <= 0;
    }

    boolean areSeparated(VirtualNode one, VirtualNode other) {
        boolean areStrangers = one != other && strangers.contains(one) && strangers.contains(other);
        return areStrangers
                || islands.stream()
                        .anyMatch(island -> island.contains(one) != island.contains(other));
    }
}
