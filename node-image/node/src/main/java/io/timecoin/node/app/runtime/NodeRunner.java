package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.loop.EventLoop;
import io.timecoin.node.loop.LoopClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node until it is stopped. A node that finds its UTXO set wrong exits and is started again in the same process,
 * and reopening the store rebuilds the set.
 */
public final class NodeRunner {
    private static final Logger LOG = LoggerFactory.getLogger("node");

    private final NodeSetup setup;
    private final LoopClock clock;
    private volatile Optional<Node> node = Optional.empty();
    private volatile boolean stopping;

    public NodeRunner(NodeSetup setup, LoopClock clock) {
        this.setup = setup;
        this.clock = clock;
    }

    /**
     * Opens the store and the ports; see {@link Node#start}.
     *
     * @return false if the node was stopped during a long step, such as a rebuild
     */
    public boolean start() throws IOException {
        try {
            node = Optional.of(Node.start(setup, clock, () -> stopping));
        } catch (CancellationException e) {
            LOG.info("{}; the next start continues from there", e.getMessage());
            return false;
        }
        if (stopping) {
            stop();
        }
        return true;
    }

    /** Returns the node; empty while it starts, and after it has stopped. */
    public Optional<Node> node() {
        return node;
    }

    /** Runs the started node on the calling thread until {@link #stop}, and closes everything. */
    public void run() throws IOException, InterruptedException {
        boolean isStarted = true;
        while (isStarted) {
            isStarted = runOnce() == EventLoop.ExitReason.REBUILD && !stopping && start();
        }
    }

    private EventLoop.ExitReason runOnce() throws InterruptedException {
        try (Node current = node.orElseThrow()) {
            return current.run();
        } finally {
            node = Optional.empty();
        }
    }

    /**
     * Requests a graceful shutdown; see {@link EventLoop#requestShutdown}. A node that is still starting stops at once.
     */
    public void requestShutdown(Duration grace) {
        stopping = true;
        node.ifPresent(running -> running.requestShutdown(grace));
    }

    /** Ends {@link #start} or {@link #run}; any thread may call it. */
    void stop() {
        stopping = true;
        node.ifPresent(Node::stop);
    }
}
