package io.timecoin.console.page;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.console.network.NetworkSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Chooses the node that the explorer asks: of those at the head of the chain, the one with the longest history. */
final class ChainSources {
    /** In blocks. Nodes at the head differ by a few while the chain catches up; one that lags more is syncing. */
    private static final long MAX_LAG = 10;

    /** How long a pruned node is not asked again, so that a page of a large pruned network costs few calls. */
    private static final Duration PRUNED_MAX_AGE = Duration.ofSeconds(30);

    /**
     * A node to ask.
     *
     * @param historyFrom the height from which it has every block; 0 unless it is pruned
     */
    record Source(NetworkSnapshot.Node node, long historyFrom) {}

    private record Pruned(long historyFrom, Instant at) {}

    private final Map<String, Pruned> pruned = new ConcurrentHashMap<>();

    /** Returns empty if no node answers. */
    Optional<Source> choose(NetworkSnapshot snapshot) throws RpcException, InterruptedException {
        pruned.values().removeIf(old -> old.at().plus(PRUNED_MAX_AGE).isBefore(snapshot.at()));
        Optional<Source> best = Optional.empty();
        Optional<RpcException> failure = Optional.empty();
        for (NetworkSnapshot.Node node : atHead(snapshot)) {
            try {
                Pruned known = pruned.get(node.name());
                long from = known == null ? ask(node, snapshot.at()) : known.historyFrom();
                if (from == 0) {
                    return Optional.of(new Source(node, 0));
                }
                if (best.filter(other -> other.historyFrom() <= from).isEmpty()) {
                    best = Optional.of(new Source(node, from));
                }
            } catch (RpcException e) {
                failure = Optional.of(e);
            }
        }
        if (best.isPresent()) {
            // It may have pruned more since it was asked.
            NetworkSnapshot.Node node = best.get().node();
            return Optional.of(new Source(node, ask(node, snapshot.at())));
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return Optional.empty();
    }

    private static List<NetworkSnapshot.Node> atHead(NetworkSnapshot snapshot) {
        long head = snapshot.highestNode().map(NetworkSnapshot.Node::height).orElse(0L);
        return snapshot.nodes().stream()
                .filter(node -> node.answers() && node.height() >= head - MAX_LAG)
                .sorted(Comparator.comparingLong(NetworkSnapshot.Node::height).reversed())
                .toList();
    }

    private long ask(NetworkSnapshot.Node node, Instant now) throws RpcException, InterruptedException {
        try (RpcClient client = new RpcClient(node.access())) {
            long from = client.call(Calls.historyFrom());
            if (from > 0) {
                pruned.put(node.name(), new Pruned(from, now));
            }
            return from;
        }
    }
}
