package io.timecoin.node.core.finality;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;

/**
 * Limits the rate and size of transactions relayed to reference nodes. About 340 at once, or one with about 1,000
 * outputs, make such a node drop all its peers. It also loses parts of long messages and bans their sender
 * (protocol.md, Reference nodes).
 */
final class ReferenceRelayLimiter {
    /** Transactions per second. With their state updates, they fill a third of a reference node's queue. */
    private static final int TRANSACTIONS = 100;

    private static final Duration WINDOW = Duration.ofSeconds(1);

    /** The maximum binary size of a transaction, in bytes: about 8 KB as JSON. */
    private static final int TRANSACTION_BYTES = 1_600;

    private final Step<NodeEffect> step;
    private Instant windowEnd = Instant.MIN;
    private int passed;

    ReferenceRelayLimiter(Step<NodeEffect> step) {
        this.step = step;
    }

    /** Returns whether the transaction may go to reference nodes now and, if so, counts it. */
    boolean admits(Transaction transaction) {
        if (Bincode.encode(transaction).length() > TRANSACTION_BYTES) {
            return false;
        }
        if (!step.now().isBefore(windowEnd)) {
            windowEnd = step.now().plus(WINDOW);
            passed = 0;
        }
        if (passed == TRANSACTIONS) {
            return false;
        }
        passed++;
        return true;
    }
}
