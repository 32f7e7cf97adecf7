package io.timecoin.node.app.runtime;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.store.ChainStore;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link NodeAction.PrepareCommit} on a worker thread, and reports its end to the event loop. */
record CommitPreparer(ChainStore store, Executor workers, Consumer<NodeEvent> inbox) {
    private static final Logger LOG = LoggerFactory.getLogger("store");

    void start(NodeAction.PrepareCommit request) {
        long height = request.block().height();
        Runnable task = store.prepareCommit(request.block(), request.changes());
        workers.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.warn("cannot prepare the commit of block {}; the event loop retries: {}", height, e.getMessage());
            } finally {
                inbox.accept(new NodeEvent.CommitPrepared(height));
            }
        });
    }
}
