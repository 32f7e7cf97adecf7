package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.app.config.KeyFile;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.config.NodeRole;
import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.app.config.SetupFiles;
import io.timecoin.node.backup.LogSource;
import io.timecoin.node.core.NodeCore;
import io.timecoin.node.core.finality.FinalPaymentSurvey;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.rpc.methods.NodeUnavailableException;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.store.backup.Archive;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a full node that copies the chain for backups, either until it has synced or continuously. */
public record ChainMirror(NodeSetup setup) {
    private static final Logger LOG = LoggerFactory.getLogger("node");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(2);

    /** A mirror whose event loop is unresponsive for so long exits, and is restarted. */
    private static final Duration HANG_TIMEOUT = Duration.ofMinutes(1);

    /** Opens the mirror that {@link ConfigReader#readMirror} has configured. */
    public static ChainMirror open(NodeConfig config) throws ConfigException, IOException, InterruptedException {
        Files.createDirectories(config.dataDir());
        // This key owns nothing, and network shares and Kubernetes volumes impose their own file
        // modes.
        Bytes key =
                Files.exists(config.keyFile())
                        ? KeyFile.readUnprotected(config.keyFile())
                        : KeyFile.generate(config.keyFile());
        SetupFiles files = SetupFiles.read(config, key);
        GenesisBootstrap.ensure(config, files, new SystemClock());
        return new ChainMirror(NodeSetup.of(config, files, NodeRole.MIRROR));
    }

    /**
     * What a mirror has fetched.
     *
     * @param hasPayments whether it has the payments that its peers call final; false if they are too old to list them
     */
    public record Fetched(long height, boolean hasPayments) {}

    private record Seen(NodeStatus status, FinalPaymentSurvey.Coverage payments) {
        boolean isComplete() {
            return hasCaughtUp(status) && (payments.hasAskedPeers() || payments.lacksSource());
        }

        boolean conflicts() {
            return status.readiness().conflicts();
        }
    }

    /** Waits beside a running node, which stops when this returns. */
    private interface Watcher {
        Seen watch(Node node) throws IOException, InterruptedException;
    }

    /**
     * Syncs the missing blocks, and the payments that are final but in no block. A mirror that is on a branch the
     * network has abandoned is deleted and synced again.
     *
     * @throws IOException if nothing arrives within the timeout; what was fetched is kept
     */
    public Fetched catchUp(Duration patience) throws IOException, InterruptedException {
        Seen seen = run(node -> awaitComplete(node, patience));
        if (seen.conflicts()) {
            discard(seen);
            seen = run(node -> awaitComplete(node, patience));
        }
        NodeStatus status = seen.status();
        if (!hasCaughtUp(status)) {
            throw new IOException(
                    "no block came for %d s, at height %d: the node %s. Check that its peers run"
                            .formatted(patience.toSeconds(), status.chain().height(), status.readiness().reason()));
        }
        if (!seen.isComplete()) {
            throw new IOException(
                    "most peers did not send their final payments for %d s. Check that they are ready"
                            .formatted(patience.toSeconds()));
        }
        return new Fetched(status.chain().height(), seen.payments().hasAskedPeers());
    }

    /** Follows the chain, also to a new branch, and serves a {@link LogSource} until the thread is interrupted. */
    public void follow(int port) throws IOException, InterruptedException {
        while (!Thread.currentThread().isInterrupted()) {
            discard(run(node -> serveUntilConflict(node, port)));
        }
    }

    private void discard(Seen seen) {
        LOG.warn(
                "the mirror at height {} is on a branch that the network has dropped; fetching the chain again",
                seen.status().chain().height());
        Archive.discardMirror(setup.config().dataDir());
    }

    /** Runs the node, and returns what the watcher saw last. */
    private Seen run(Watcher watcher) throws IOException, InterruptedException {
        try (Node node = Node.start(setup, new SystemClock(), () -> false);
                ExecutorService beside = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Seen> last =
                    beside.submit(() -> {
                        try {
                            return watcher.watch(node);
                        } finally {
                            node.stop();
                        }
                    });
            try {
                node.run();
            } finally {
                beside.shutdownNow();
            }
            return last.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new IOException("the node stopped before it had synced; run the command again", e);
        }
    }

    /** Returns once the node has everything, conflicts with its peers or stalls. */
    private static Seen awaitComplete(Node node, Duration patience) throws InterruptedException {
        Seen seen = look(node, patience);
        Duration idle = Duration.ZERO;
        while (!seen.isComplete() && !seen.conflicts() && idle.compareTo(patience) < 0) {
            Thread.sleep(POLL_INTERVAL);
            long before = seen.status().chain().height();
            boolean wasBehind = !hasCaughtUp(seen.status());
            seen = look(node, patience);
            idle = wasBehind && seen.status().chain().height() > before ? Duration.ZERO : idle.plus(POLL_INTERVAL);
        }
        return seen;
    }

    private Seen serveUntilConflict(Node node, int port) throws IOException, InterruptedException {
        try (MirrorServer _ = new MirrorServer(port, new MirrorSource(node, setup.genesis()))) {
            Seen seen = look(node, HANG_TIMEOUT);
            while (!seen.conflicts()) {
                Thread.sleep(FOLLOW_INTERVAL);
                seen = look(node, HANG_TIMEOUT);
            }
            return seen;
        }
    }

    private static Seen look(Node node, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return new Seen(node.status(), node.ask(NodeCore::paymentCoverage));
            } catch (NodeUnavailableException busy) {
                if (System.nanoTime() - end > 0) {
                    throw busy;
                }
                LOG.debug("retrying the status query: {}", busy.getMessage());
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    /** Requires a majority of the peers, so that one faulty peer cannot stall the mirror. */
    static boolean hasCaughtUp(NodeStatus status) {
        long reached =
                status.peers().stream()
                        .filter(peer -> peer.height() > 0 && peer.height() <= status.chain().height())
                        .count();
        // A mirror is ready only once most peers have answered, so target 0 means a chain at
        // genesis.
        boolean isAtGenesis = status.sync().target() == 0;
        return status.readiness().ready() && (isAtGenesis || 2 * reached > status.peers().size());
    }
}
