package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.app.config.KeyFile;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.config.NodeRole;
import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.app.config.SetupFiles;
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

/** Runs a temporary full node until it has synced the chain from its peers. */
public record ChainMirror(NodeSetup setup) {
    private static final Logger LOG = LoggerFactory.getLogger("node");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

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
     * Syncs the missing blocks and returns the height reached. A mirror that is on a branch the network has abandoned
     * is deleted and synced again.
     *
     * @throws IOException if no block arrives within the timeout; blocks already fetched are kept
     */
    public long catchUp(Duration patience) throws IOException, InterruptedException {
        NodeStatus status = run(patience);
        if (status.readiness().conflicts()) {
            LOG.warn(
                    "the mirror at height {} is on a branch that the network has dropped; fetching the chain again",
                    status.chain().height());
            Archive.discardMirror(setup.config().dataDir());
            status = run(patience);
        }
        if (!hasCaughtUp(status)) {
            throw new IOException(
                    "no block came for %d s, at height %d: the node %s. Check that its peers run"
                            .formatted(patience.toSeconds(), status.chain().height(), status.readiness().reason()));
        }
        return status.chain().height();
    }

    /** Runs the node, and returns its last status. */
    private NodeStatus run(Duration patience) throws IOException, InterruptedException {
        try (Node node = Node.start(setup, new SystemClock(), () -> false);
                ExecutorService watcher = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<NodeStatus> last = watcher.submit(() -> watch(node, patience));
            try {
                node.run();
            } finally {
                watcher.shutdownNow();
            }
            return last.get();
        } catch (ExecutionException e) {
            throw new IOException("the node stopped before it had synced; run the command again", e);
        }
    }

    /** Stops the node once it has caught up, conflicts with its peers or stalls, and returns its last status. */
    private static NodeStatus watch(Node node, Duration patience) throws InterruptedException {
        try {
            NodeStatus status = status(node, patience);
            Duration idle = Duration.ZERO;
            while (!hasCaughtUp(status) && !status.readiness().conflicts() && idle.compareTo(patience) < 0) {
                Thread.sleep(POLL_INTERVAL);
                long before = status.chain().height();
                status = status(node, patience);
                idle = status.chain().height() > before ? Duration.ZERO : idle.plus(POLL_INTERVAL);
            }
            return status;
        } finally {
            node.stop();
        }
    }

    private static NodeStatus status(Node node, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return node.status();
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
    private static boolean hasCaughtUp(NodeStatus status) {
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
