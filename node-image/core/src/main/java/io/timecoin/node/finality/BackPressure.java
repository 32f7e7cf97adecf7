package io.timecoin.node.finality;

import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.PoolSize;
import io.timecoin.node.finality.pool.Pool;
import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Tracks for how long the mempool has refused new payments as BUSY. */
final class BackPressure {
    /** At peak load the mempool is busy before every block; that is no outage until it has lasted this long. */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(10);

    private final FinalityChain chain;
    private final Pool pool;
    private Optional<Instant> refusingSince = Optional.empty();
    private Instant lastPause = Instant.MIN;
    private boolean isReported;

    BackPressure(FinalityChain chain, Pool pool) {
        this.chain = chain;
        this.pool = pool;
    }

    /** Called after every event. */
    void observe(Instant now) {
        boolean isPaused = pool.isBusy(chain.blockBytes());
        if (isPaused) {
            lastPause = now;
        }
        if (!isPaused && !pool.isFull()) {
            refusingSince = Optional.empty();
        } else if (refusingSince.isEmpty()) {
            refusingSince = Optional.of(now);
        }
        isReported =
                refusingSince.isPresent()
                        && !now.isBefore(refusingSince.get().plus(REPORTED_AFTER));
    }

    /** When approvals were last paused until a block makes room. */
    Instant lastPause() {
        return lastPause;
    }

    /** Present while the refusals last, as a part of a sentence about the node. */
    Optional<String> obstacle() {
        PoolSize size = pool.size();
        return isReported
                ? Optional.of(
                        NodeStatus.Payments.BUSY
                                + "its mempool holds %d payments of %d bytes, and a block carries %d"
                                        .formatted(
                                                size.transactions(),
                                                size.bytes(),
                                                chain.blockBytes()))
                : Optional.empty();
    }
}
