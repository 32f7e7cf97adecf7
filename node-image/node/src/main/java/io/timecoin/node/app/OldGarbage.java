package io.timecoin.node.app;

import io.timecoin.node.core.NodeReport;

/**
 * Has the memory that a long sync or many payments have filled collected when they are over. What was under way has reached
 * the old generation, which nothing looks at again in a node that rests: a hundred megabytes would stay with it.
 */
final class OldGarbage {
    /** Fewer blocks leave less than a collection of everything is worth. */
    static final int WORTH_COLLECTING = 1_000;

    /** The same for notices of transactions and outputs: those of some 5,000 payments. */
    static final int NOTICES_WORTH_COLLECTING = 35_000;

    private final Runnable collector;
    private int blocks;
    private long notices;
    private long noticesAtLastBlock;

    /** @param collector collects all garbage at once, some tens of milliseconds long */
    OldGarbage(Runnable collector) {
        this.collector = collector;
    }

    /** Notices what the node reports. */
    void notice(NodeReport report) {
        switch (report) {
            case NodeReport.BlockSynced _ -> blocks++;
            case NodeReport.SyncFinished _ -> finished();
            case NodeReport.BlockCommitted _ -> committed();
            default -> {}
        }
    }

    /** A transaction or an output has changed. */
    void changed() {
        notices++;
    }

    /** Only after a whole slot without payments, so that none waits for it. */
    private void committed() {
        if (notices >= NOTICES_WORTH_COLLECTING && notices == noticesAtLastBlock) {
            collector.run();
            notices = 0;
        }
        noticesAtLastBlock = notices;
    }

    private void finished() {
        if (blocks >= WORTH_COLLECTING) {
            collector.run();
        }
        blocks = 0;
    }
}
