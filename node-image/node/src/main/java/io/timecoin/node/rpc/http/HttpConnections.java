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
 * The open connections, owned by the event loop. Whatever clients do, probes find room: other requests in work take
 * only a part of the places, WebSockets have places of their own, and a new connection takes the place of one that
 * waits.
 */
final class HttpConnections {
    private final HttpLimits limits;

    /** Connections of plain requests, and who opened them. */
    private final Map<Channel, InetAddress> open = new HashMap<>();

    /** Those without a request in work, the one that waits longest first. */
    private final LinkedHashSet<Channel> waiting = new LinkedHashSet<>();

    /** Those with a request in work, by who may send it. Other threads read it. */
    private final Map<Channel, Audience> working = new ConcurrentHashMap<>();

    private final Set<Channel> sockets = new HashSet<>();

    private volatile boolean draining;

    HttpConnections(HttpLimits limits) {
        this.limits = limits;
    }

    /** Any thread may call it. */
    void drain() {
        draining = true;
    }

    /** Whether a connection is closed after its next answer. */
    boolean isDraining() {
        return draining;
    }

    /** Any thread may call it. */
    boolean hasCallsInProgress() {
        return inWork(EnumSet.of(Audience.TRUSTED, Audience.AUTHENTICATED)) > 0;
    }

    /** Takes in a new connection, which waits for its first request; false if every place is busy. */
    boolean admit(Channel channel, InetAddress client) {
        if (open.size() >= limits.connections()) {
            Optional<Channel> silent = longestSilent();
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

    /** Of the client that has most connections. */
    private Optional<Channel> longestSilent() {
        Map<InetAddress, Long> held =
                open.values().stream()
                        .collect(Collectors.groupingBy(client -> client, Collectors.counting()));
        return waiting.stream()
                .reduce(
                        BinaryOperator.maxBy(
                                Comparator.comparing(channel -> held.get(open.get(channel)))));
    }

    /** The connection has delivered a request; false if too many of the kind are in work. */
    boolean begins(Channel channel, Audience audience) {
        boolean room =
                switch (audience) {
                    case PROBES -> true;
                    case ANYONE -> inWork(EnumSet.of(Audience.ANYONE)) < limits.reads();
                    case TRUSTED, AUTHENTICATED ->
                            inWork(EnumSet.of(Audience.TRUSTED, Audience.AUTHENTICATED))
                                    < limits.calls();
                };
        if (room) {
            waiting.remove(channel);
            working.put(channel, audience);
        }
        return room;
    }

    private long inWork(Set<Audience> audiences) {
        return working.values().stream().filter(audiences::contains).count();
    }

    /** The connection has its answer and may send another request. */
    void waits(Channel channel) {
        if (open.containsKey(channel)) {
            working.remove(channel);
            waiting.add(channel);
        }
    }

    /** The connection becomes a WebSocket; false if there are too many. */
    boolean upgrades(Channel channel) {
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
