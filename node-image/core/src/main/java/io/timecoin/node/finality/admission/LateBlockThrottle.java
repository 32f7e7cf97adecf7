package io.timecoin.node.finality.admission;

import io.timecoin.node.accounts.CheckAccounts;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.mempool.Priority;
import io.timecoin.node.step.Cooldown;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Stops accepting new payments when they delay a block (mempool.md, Blocks come first). Consensus votes wait in the
 * same queues as payments.
 *
 * <p>The node counts as overloaded only if several payments are slow and a block is late at the same time. A late block
 * alone may mean that the chain is halted or catching up. A slow payment alone may have a conflicting transaction, and
 * never become final.
 *
 * <p>During an overload, new payments wait until the block arrives or the queues have drained. If the block is twice as
 * late, the number of payments in flight is then limited too, like a TCP congestion window, so that the next burst is
 * smaller.
 */
public final class LateBlockThrottle {
    /** A vote queues about as long as a payment at each of a block's three steps. */
    private static final Duration SLOW_PAYMENT = Duration.ofMillis(350);

    /** The payments in flight can delay a vote only if their approvals are at least this many. */
    private static final int MIN_APPROVALS = 64;

    /** A block is late after the interval divided by this, but not before {@link #MIN_LATENESS}. */
    private static final int LATE_DIVISOR = 10;

    /** Leaves most of the shortest interval, 2 s, to drain the queues and decide the block. */
    private static final Duration MIN_LATENESS = Duration.ofMillis(500);

    /** Enough payments to learn how fast they become final. */
    private static final int MIN_WINDOW = 4;

    /** No mempool holds more, so this window holds nothing back. */
    private static final int MAX_WINDOW = Capacity.DEFAULT.mempoolTransactions();

    /** A payment that is not final by then may never be, so it stops counting. */
    private static final Duration IN_FLIGHT_TIMEOUT = Duration.ofSeconds(10);

    /** Overload thins rebroadcasts out, but must not end them: a payment may have lost a message. */
    private static final int TICKS_PER_REBROADCAST = 8;

    private final FinalityChain chain;
    private final Mempool mempool;
    private final Step<FinalityEffect> step;
    private int window = MAX_WINDOW;
    private long overloadedTicks;
    private Instant slowAt = Instant.MIN;

    /** The queues drain in about as long as the last slow payment took. */
    private Duration drainTime = Duration.ZERO;

    LateBlockThrottle(FinalityChain chain, Mempool mempool, Step<FinalityEffect> step) {
        this.chain = chain;
        this.mempool = mempool;
        this.step = step;
    }

    /** Whether a new payment must wait. */
    public boolean holdsBackPayments() {
        return isOverloaded() || mempool.hasOrdinarySince(window, step.now().minus(IN_FLIGHT_TIMEOUT));
    }

    /** Whether this {@link #tick} may add rebroadcasts to the queues. */
    public boolean allowsRebroadcast() {
        return overloadedTicks % TICKS_PER_REBROADCAST == 0;
    }

    /** Called periodically, so that the window also opens while no payment becomes final. */
    public void tick() {
        if (isOverloaded()) {
            overloadedTicks++;
        } else {
            overloadedTicks = 0;
            widen(window);
        }
    }

    /** Measures a payment that is becoming final. Those of other priorities wait for more than the queues. */
    void certifying(PendingTransaction pending) {
        Duration took = Duration.between(pending.validSince(), step.now());
        if (took.compareTo(SLOW_PAYMENT) > 0 && pending.priority() == Priority.ORDINARY && mayFillQueues(pending)) {
            slowAt = step.now();
            drainTime = Collections.min(List.of(took, IN_FLIGHT_TIMEOUT));
            if (isOverdueBy(lateness().multipliedBy(2))) {
                window = MIN_WINDOW;
            }
        }
        if (window < MAX_WINDOW && !isOverdueBy(lateness())) {
            widen(1);
        }
    }

    /** A few cheap payments are slow for another reason, such as a peer's flood, and refusing more would not help. */
    private boolean mayFillQueues(PendingTransaction slow) {
        return mempool.hasOrdinarySince(MIN_APPROVALS / chain.members().size(), step.now().minus(IN_FLIGHT_TIMEOUT))
                || CheckAccounts.isCostly(slow.transaction());
    }

    private boolean isOverloaded() {
        return Cooldown.isRunning(slowAt, drainTime, step.now()) && isOverdueBy(lateness());
    }

    private void widen(int payments) {
        window = Math.min(window + payments, MAX_WINDOW);
    }

    private Duration lateness() {
        // With extra blocks, one is late when the next could have been due.
        return chain.hasExtraBlocks()
                ? Schedule.EXTRA_BLOCK_GAP
                : Collections.max(List.of(chain.blockInterval().dividedBy(LATE_DIVISOR), MIN_LATENESS));
    }

    private boolean isOverdueBy(Duration delay) {
        return step.now().isAfter(chain.nextBlockDue().plus(delay));
    }
}
