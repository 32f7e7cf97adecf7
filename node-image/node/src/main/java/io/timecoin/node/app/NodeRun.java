package io.timecoin.node.app;

import java.io.IOException;
import java.time.Duration;

/**
 * Runs a node until it is stopped. A node that finds its UTXO set wrong exits and is started again in the same process,
 * and reopening the store rebuilds the set.
 */
final class NodeRun {
    private final NodeSetup setup;
    private final LoopClock clock;
    private volatile Node node;
    private volatile boolean stopping;

    private NodeRun(NodeSetup setup, LoopClock clock, Node node) {
        this.setup = setup;
        this.clock = clock;
        this.node = node;
    }

    /** Opens the store and the ports; see {@link Node#start}. */
    static NodeRun start(NodeSetup setup, LoopClock clock) throws IOException {
        return new NodeRun(setup, clock, Node.start(setup, clock));
    }

    /** Returns the current or most recent node. */
    Node node() {
        return node;
    }

    /** Runs on the calling thread until {@link #stop}, and closes everything. */
    void run() throws IOException, InterruptedException {
        while (runOnce() == EventLoop.Ending.REBUILD && !stopping) {
            node = Node.start(setup, clock);
            if (stopping) {
                node.stop();
            }
        }
    }

    private EventLoop.Ending runOnce() throws InterruptedException {
        try (Node current = node) {
            return current.run();
        }
    }

    /** Requests a graceful shutdown; see {@link EventLoop#tellToStop}. */
    void tellToStop(Duration grace) {
        stopping = true;
        node.tellToStop(grace);
    }

    /** Ends {@link #run}; any thread may call it. */
    void stop() {
        stopping = true;
        node.stop();
    }
}
