package io.timecoin.node.app.runtime;

import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.loop.EventLoop;
import io.timecoin.node.loop.LoopClock;
import java.io.IOException;
import java.time.Duration;

/**
 * Runs a node until it is stopped. A node that finds its UTXO set wrong exits and is started again in the same process,
 * and reopening the store rebuilds the set.
 */
public final class NodeRunner {
    private final NodeSetup setup;
    private final LoopClock clock;
    private volatile Node node;
    private volatile boolean stopping;

    private NodeRunner(NodeSetup setup, LoopClock clock, Node node) {
        this.setup = setup;
        this.clock = clock;
        this.node = node;
    }

    /** Opens the store and the ports; see {@link Node#start}. */
    public static NodeRunner start(NodeSetup setup, LoopClock clock) throws IOException {
        return new NodeRunner(setup, clock, Node.start(setup, clock));
    }

    /** Returns the current or most recent node. */
    public Node node() {
        return node;
    }

    /** Runs on the calling thread until {@link #stop}, and closes everything. */
    public void run() throws IOException, InterruptedException {
        while (runOnce() == EventLoop.ExitReason.REBUILD && !stopping) {
            node = Node.start(setup, clock);
            if (stopping) {
                node.stop();
            }
        }
    }

    private EventLoop.ExitReason runOnce() throws InterruptedException {
        try (Node current = node) {
            return current.run();
        }
    }

    /** Requests a graceful shutdown; see {@link EventLoop#requestShutdown}. */
    public void requestShutdown(Duration grace) {
        stopping = true;
        node.requestShutdown(grace);
    }

    /** Ends {@link #run}; any thread may call it. */
    void stop() {
        stopping = true;
        node.stop();
    }
}
