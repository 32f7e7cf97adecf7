package io.timecoin.node.finality;

import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.MempoolSize;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.mempool.Priority;
import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Tracks for how long the mempool has been so full that the node answers BUSY and pauses its approvals. The status
 * reports a long overload, and payments do not expire while they wait for it to end.
 */
final class BackPressure {
    /** At peak load the mempool is busy before every block, so only a longer period counts as an outage. */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(10);

    private final FinalityChain chain;
    private final Mempool mempool;
    private Optional<Instant> refusingSince = Optional.empty();
    private Instant lastPause = Instant.MIN;
    private Instant lastCheapPause = Instant.MIN;
    private boolean isReported;

    BackPressure(FinalityChain chain, Mempool mempool) {
        this.chain = chain;
        this.mempool = mempool;
    }

    /** Called after every event. */
    void observe(Instant now, boolean holdsBackCheap, boolean isDraining) {
        if (holdsBackCheap) {
            lastCheapPause = now;
        }
        boolean isPaused = mempool.isBusy(chain.blockBytes());
        if (isPaused || isDraining) {
            lastPause = now;
        }
        if (!isPaused && !mempool.isFull()) {
            refusingSince = Optional.empty();
        } else if (refusingSince.isEmpty()) {
            refusingSince = Optional.of(now);
        }
        isReported = refusingSince.isPresent() && !now.isBefore(refusingSince.get().plus(REPORTED_AFTER));
    }

    /** Returns when the approval of such a transaction last had to wait for a block. */
    Instant lastPause(PendingTransaction pending) {
        boolean isQueued = pending.priority() == Priority.CHEAP && !pending.isApproved();
        return isQueued && lastCheapPause.isAfter(lastPause) ? lastCheapPause : lastPause;
    }

    /** Describes a sustained rejection of payments, as a sentence fragment about the node; otherwise empty. */
    Optional<String> blockedReason() {
        MempoolSize size = mempool.size();
        return isReported
                ? Optional.of(
                        NodeStatus.Payments.BUSY
                                + "its mempool holds %d payments of %d bytes, and a block carries %d"
                                        .formatted(size.transactions(), size.bytes(), chain.blockBytes()))
                : Optional.empty();
    }
}
