package io.timecoin.node.rpc.http;

import io.netty.channel.Channel;
import io.timecoin.node.rpc.http.Route.Audience;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Tracks HTTP connections on the I/O thread, and guarantees capacity for health probes: other requests may use only
 * some of the slots, WebSockets have their own limit, and a new connection evicts an idle one.
 */
final class HttpConnections {
    private static final Set<Audience> CALLS = Set.of(Audience.TRUSTED, Audience.AUTHENTICATED);

    private final HttpLimits limits;

    /** Plain HTTP connections with their client addresses. */
    private final Map<Channel, InetAddress> open = new HashMap<>();

    /** Connections without a request in progress, the longest idle first. */
    private final LinkedHashSet<Channel> waiting = new LinkedHashSet<>();

    /** Connections with a request in progress, with the audience of its route. Other threads read it. */
    private final Map<Channel, Audience> working = new ConcurrentHashMap<>();

    private final Set<Channel> sockets = new HashSet<>();

    private volatile boolean draining;
    private volatile long lastCallEnded;

    HttpConnections(HttpLimits limits) {
        this.limits = limits;
    }

    /** Starts to drain; {@link #lastCall} counts from now. Thread-safe. */
    void drain() {
        lastCallEnded = System.nanoTime();
        draining = true;
    }

    /** Returns whether connections are closed after their next response. */
    boolean isDraining() {
        return draining;
    }

    /** Returns the {@link System#nanoTime} at which a call was last in progress. Thread-safe. */
    long lastCall() {
        return countInProgress(CALLS) > 0 ? System.nanoTime() : lastCallEnded;
    }

    /** Adds a new connection as idle, evicting one if necessary; returns false if all slots are busy. */
    boolean admit(Channel channel, InetAddress client) {
        if (open.size() >= limits.connections()) {
            Optional<Channel> silent = evictionCandidate();
            if (silent.isEmpty()) {
                return false;
            }
            closed(silent.get());
            var _ = silent.get().close();
        }
        open.put(channel, client);
        waiting.add(channel);
        return true;
    }

    /** Returns the longest idle connection of the client that has the most connections. */
    private Optional<Channel> evictionCandidate() {
        Map<InetAddress, Long> held =
                open.values().stream().collect(Collectors.groupingBy(client -> client, Collectors.counting()));
        return waiting.stream()
                .reduce(BinaryOperator.maxBy(Comparator.comparing(channel -> held.get(open.get(channel)))));
    }

    /** Marks a request as in progress; returns false if its audience is at the concurrency limit. */
    boolean tryBeginRequest(Channel channel, Audience audience) {
        boolean room =
                switch (audience) {
                    case PROBES -> true;
                    case ANYONE -> countInProgress(EnumSet.of(Audience.ANYONE)) < limits.reads();
                    case TRUSTED, AUTHENTICATED -> countInProgress(CALLS) < limits.calls();
                };
        if (room) {
            waiting.remove(channel);
            working.put(channel, audience);
        }
        return room;
    }

    private long countInProgress(Set<Audience> audiences) {
        return working.values().stream().filter(audiences::contains).count();
    }

    /** Marks a connection as idle once its response is ready. */
    void markIdle(Channel channel) {
        if (open.containsKey(channel)) {
            if (CALLS.contains(working.getOrDefault(channel, Audience.ANYONE))) {
                lastCallEnded = System.nanoTime();
            }
            working.remove(channel);
            waiting.add(channel);
        }
    }

    /** Moves a connection to the WebSockets; returns false if their limit is reached. */
    boolean tryUpgrade(Channel channel) {
        if (sockets.size() >= limits.webSockets()) {
            return false;
        }
        closed(channel);
        sockets.add(channel);
        return true;
    }

    void closed(Channel channel) {
        open.remove(channel);
        waiting.remove(channel);
        working.remove(channel);
        sockets.remove(channel);
    }
}
