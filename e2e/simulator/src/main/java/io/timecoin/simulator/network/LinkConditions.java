package io.timecoin.simulator.network;

import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;

/** Holds the current latency, bandwidth, partitions and message loss of a simulated network. */
public final class LinkConditions {
    private static final Duration MIN_LATENCY = Duration.ofMillis(1);
    private static final Duration MAX_LATENCY = Duration.ofMillis(3);

    /** The highest latency that counts as healthy: about that between continents. */
    private static final Duration MAX_HEALTHY_LATENCY = Duration.ofMillis(100);

    /** Selects the messages to drop. */
    public interface Loss {
        boolean affects(VirtualNode from, VirtualNode to, Message message);
    }

    private final Random random;
    private Duration fastest = MIN_LATENCY;
    private Duration slowest = MAX_LATENCY;
    private OptionalLong uplink = OptionalLong.empty();
    private List<Set<Endpoint>> islands = List.of();
    private Set<Endpoint> disconnected = Set.of();
    private Optional<Loss> loss = Optional.empty();
    private boolean usesCodec;

    LinkConditions(Random random) {
        this.random = random;
    }

    /** Sets the range of message latency. */
    public void latency(Duration least, Duration most) {
        fastest = least;
        slowest = most;
    }

    /** Restores the default latency of 1 to 3 ms. */
    public void resetLatency() {
        latency(MIN_LATENCY, MAX_LATENCY);
    }

    /** Limits each node's outbound bandwidth across all its connections; the default is unlimited. */
    public void bandwidth(long bitsPerSecond) {
        uplink = OptionalLong.of(bitsPerSecond);
    }

    /** Returns the outbound limit in bits per second, if any. */
    OptionalLong uplink() {
        return uplink;
    }

    /**
     * Makes links encode and parse what they carry, as real ones do. Otherwise they pass the objects on, which is
     * faster.
     */
    public void useCodec() {
        usesCodec = true;
    }

    boolean usesCodec() {
        return usesCodec;
    }

    Duration nextLatency() {
        return Duration.ofNanos(random.nextLong(fastest.toNanos(), slowest.toNanos() + 1));
    }

    /** Partitions each of these sets from all nodes outside it. */
    void partition(List<Set<? extends Endpoint>> sets) {
        islands = sets.stream().map(Set::<Endpoint>copyOf).toList();
    }

    /** Blocks the links among these nodes; all other nodes still reach them. */
    public void disconnectPairwise(Set<? extends Endpoint> nodes) {
        disconnected = Set.copyOf(nodes);
    }

    /** Drops these messages while their connections stay open. */
    public void drop(Loss messages) {
        loss = Optional.of(messages);
    }

    public void stopDropping() {
        loss = Optional.empty();
    }

    boolean drops(Endpoint from, Endpoint to, Message message) {
        return loss.isPresent()
                && from instanceof VirtualNode sender
                && to instanceof VirtualNode receiver
                && loss.get().affects(sender, receiver, message);
    }

    /** Whether all nodes reach each other with no loss and tolerable latency. */
    boolean isHealthy() {
        return islands.isEmpty()
                && loss.isEmpty()
                && disconnected.isEmpty()
                && slowest.compareTo(MAX_HEALTHY_LATENCY) <= 0;
    }

    public boolean arePartitioned(Endpoint one, Endpoint other) {
        boolean areDisconnected = !one.equals(other) && disconnected.contains(one) && disconnected.contains(other);
        return areDisconnected
                || (!islands.isEmpty()
                        && islands.stream().anyMatch(island -> island.contains(one) != island.contains(other)));
    }
}
