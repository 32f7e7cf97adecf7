package io.timecoin.node.finality.admission;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.step.Step;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;

/**
 * Keeps extra blocks from making a flood cheaper or a full disk sooner (mempool.md, Quotas of an interval). Between two
 * slots, a voter claims one block's worth of cheap payments, and one block's worth of all while it is short of disk.
 *
 * <p>Only the clock renews the quotas, so all voters get theirs at once, and no block that a payer can bring about
 * does. Every node also counts what becomes final without its claim, so all use theirs up together. Clients are refused
 * a little earlier, so that what one node has accepted still fits at the others.
 */
public final class IntervalQuota {
    /** This part of a quota is left for the payments that other nodes accept at the same moment. */
    private static final int RESERVE_DIVISOR = 8;

    private final FinalityChain chain;
    private final Step<?> step;

    /** The slot with which the counted interval began. */
    private Instant slot = Instant.MIN;

    private long cheapBytes;
    private long bytesWhileShort;

    /** Whether an ordinary payment has had to wait for the disk's quota, and has not been offered again. */
    private boolean holdsBack;

    private boolean isRetryDue;

    IntervalQuota(FinalityChain chain, Step<?> step) {
        this.chain = chain;
        this.step = step;
    }

    /**
     * Counts what an earlier process may have used: all payments in the blocks of this interval, because a block does
     * not say which are cheap. The stored ones count when they are signed or final again.
     */
    public void start() {
        if (!isOn()) {
            return;
        }
        Iterator<Block> blocks = chain.blocksSince(slot).iterator();
        while (cheapBytes < limit() && blocks.hasNext()) {
            cheapBytes += blocks.next().transactions().stream().skip(1).mapToLong(Bincode::size).sum();
        }
        // The node learns of its disk only after the start.
        bytesWhileShort = cheapBytes;
    }

    /** Whether a client's cheap payment of this size has room, after this many bytes that are queued. */
    boolean acceptsCheap(long queued, long bytes) {
        return !isOn() || fits(cheapBytes + queued, bytes, clientLimit());
    }

    /** Whether the disk leaves room for a client's payment of this size. */
    boolean acceptsAny(long bytes) {
        return !limitsAll() || (!holdsBack && fits(bytesWhileShort, bytes, clientLimit()));
    }

    /** Whether this voter may claim the payment now. One that is counted already needs no more room. */
    public boolean allows(PendingTransaction pending) {
        return pending.isCounted()
                || !isOn()
                || ((!pending.isCheap() || fits(cheapBytes, pending.bytes(), limit()))
                        && (!chain.isShortOfDisk() || fits(bytesWhileShort, pending.bytes(), limit())));
    }

    /** Like {@link #allows}, and remembers for {@link #retry} that a payment has had to wait. */
    public boolean admit(PendingTransaction pending) {
        boolean isAllowed = allows(pending);
        holdsBack |= !isAllowed;
        return isAllowed;
    }

    /** Counts a payment that this node has signed or found final, once. */
    public void count(PendingTransaction pending) {
        if (!pending.isCounted() && isOn()) {
            pending.markCounted();
            cheapBytes += pending.isCheap() ? pending.bytes() : 0;
            bytesWhileShort += chain.isShortOfDisk() ? pending.bytes() : 0;
        }
    }

    /** Whether cheap payments may be waiting for the next slot, here or at other voters. */
    public boolean pausesCheap() {
        return isOn() && cheapBytes >= clientLimit();
    }

    /** Whether any payment may be waiting for the next slot, here or at other voters. */
    boolean pausesAll() {
        return limitsAll() && (holdsBack || bytesWhileShort >= clientLimit());
    }

    /** Says that the disk's quota is used, as a sentence fragment about the node: no quorum can count on its claims. */
    public Optional<String> describeShortage() {
        return Optional.of(
                        NodeStatus.Payments.BUSY
                                + "its disk is almost full, so it claims no more until the next scheduled block")
                .filter(_ -> pausesAll());
    }

    /** Returns whether payments have had to wait, and may have room now. The caller then offers them again. */
    boolean retry() {
        boolean isDue = holdsBack && (!limitsAll() || isRetryDue);
        holdsBack &= !isDue;
        isRetryDue = false;
        return isDue;
    }

    private boolean limitsAll() {
        return isOn() && chain.isShortOfDisk();
    }

    /** Whether the quotas apply; without extra blocks, the size of a block is the limit. Renews them if that is due. */
    private boolean isOn() {
        if (!chain.hasExtraBlocks()) {
            return false;
        }
        // A clock that was set back renews them too, or they would last until it has caught up.
        Instant current = new Schedule(chain.nextSlot(), chain.blockInterval()).slotOf(step.now());
        if (!current.equals(slot)) {
            slot = current;
            cheapBytes = 0;
            bytesWhileShort = 0;
            isRetryDue = true;
        }
        return true;
    }

    /** Any payment fits if it is the only one. */
    private static boolean fits(long taken, long bytes, long limit) {
        return taken == 0 || taken + bytes <= limit;
    }

    private long limit() {
        return chain.closingBytes();
    }

    private long clientLimit() {
        return limit() - limit() / RESERVE_DIVISOR;
    }
}
