package io.timecoin.node.rpc.http;

import java.util.concurrent.ExecutorService;

/**
 * The state that all connections of a server share.
 *
 * @param workers starts a virtual thread for each request or message
 */
record ServerContext(
        HttpLimits limits, Router router, ExecutorService workers, HttpConnections connections, MemoryBudget memory) {
    ServerContext(HttpLimits limits, Router router, ExecutorService workers) {
        this(limits, router, workers, new HttpConnections(limits), new MemoryBudget(limits.memoryBytes()));
    }
}
