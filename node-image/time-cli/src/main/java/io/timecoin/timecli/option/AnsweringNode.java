package io.timecoin.timecli.option;

import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Chooses among the masternodes of a local network, of which some may hang or restart. */
final class AnsweringNode {
    /** A node has this long before the next is asked too. So commands share one node while that is healthy. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    private enum Health {
        SILENT,
        SYNCING,
        SYNCED
    }

    private record Answer(URI node, Health health) {}

    private AnsweringNode() {}

    /**
     * Returns the first node that answers and is synced, or else one that answers, or else the first.
     *
     * @param nodes at least one
     */
    static URI of(List<URI> nodes) throws InterruptedException {
        if (nodes.size() == 1) {
            return nodes.getFirst();
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                return firstSynced(nodes, new ExecutorCompletionService<>(threads));
            } catch (ExecutionException e) {
                throw new IllegalStateException("a probe reports its failure as an answer", e);
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private static URI firstSynced(List<URI> nodes, CompletionService<Answer> probes)
            throws InterruptedException, ExecutionException {
        Answer best = new Answer(nodes.getFirst(), Health.SILENT);
        int asked = 0;
        for (int answered = 0; answered < nodes.size() && best.health() != Health.SYNCED; ) {
            if (asked < nodes.size()) {
                URI node = nodes.get(asked++);
                Future<Answer> _ = probes.submit(() -> ask(node));
            }
            Future<Answer> done = probes.poll(HEAD_START.toMillis(), TimeUnit.MILLISECONDS);
            if (done != null) {
                answered++;
                best = done.get().health().compareTo(best.health()) > 0 ? done.get() : best;
            }
        }
        return best.node();
    }

    /** The status needs no cookie, which a restarting node may not have written yet. */
    private static Answer ask(URI node) throws InterruptedException {
        try (RpcClient client = new RpcClient(new NodeAccess(node, Optional.empty()))) {
            return new Answer(node, client.status().synced() ? Health.SYNCED : Health.SYNCING);
        } catch (RpcException silent) {
            return new Answer(node, Health.SILENT);
        }
    }
}
