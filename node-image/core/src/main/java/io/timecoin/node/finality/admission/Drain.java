package io.timecoin.node.finality.admission;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.step.Cooldown;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Holds new payments back while this voter wants a closing block, which must hold every payment that it has approved
 * (finality.md, Closing blocks). Only first signatures wait: payments that are under way must complete, or they would
 * never drain.
 */
public final class Drain {
    /** A signed payment that is not final by then may be dead, and dead ones must not keep payments out. */
    private static final Duration IN_FLIGHT_TIMEOUT = Duration.ofSeconds(10);

    /** This part of a closing block is left for the payments that this voter has not counted. */
    private static final int RESERVE_DIVISOR = 4;

    private record InFlight(long bytes, Instant since) {}

    private final FinalityChain chain;
    private final Mempool mempool;
    private final Step<FinalityEffect> step;
    private final SequencedMap<Hash, InFlight> inFlight = new LinkedHashMap<>();
    private long inFlightBytes;
    private boolean isOn;
    private boolean holdsBack;

    Drain(FinalityChain chain, Mempool mempool, Step<FinalityEffect> step) {
        this.chain = chain;
        this.mempool = mempool;
        this.step = step;
    }

    public boolean isOn() {
        return isOn;
    }

    public void setOn(boolean wantsClosing) {
        isOn = wantsClosing;
        if (!isOn) {
            inFlight.clear();
            inFlightBytes = 0;
        }
    }

    /** Whether a further payment of this size may be signed. Any payment fits if it is the only one. */
    public boolean hasRoomFor(long bytes) {
        if (!isOn) {
            return true;
        }
        while (!inFlight.isEmpty()
                && !Cooldown.isRunning(inFlight.firstEntry().getValue().since(), IN_FLIGHT_TIMEOUT, step.now())) {
            land(inFlight.firstEntry().getKey());
        }
        long held = mempool.backlogBytes(chain.blockBytes()) + inFlightBytes;
        long closing = chain.closingBytes();
        return held == 0 || held + bytes <= Math.min(chain.blockBytes(), closing - closing / RESERVE_DIVISOR);
    }

    /** Counts a payment that this node is about to sign for the first time, or returns false if it must wait. */
    public boolean admit(PendingTransaction pending) {
        if (!hasRoomFor(pending.bytes())) {
            holdsBack = true;
            return false;
        }
        if (isOn && inFlight.putIfAbsent(pending.txid(), new InFlight(pending.bytes(), step.now())) == null) {
            inFlightBytes += pending.bytes();
        }
        return true;
    }

    /** Whether a payment has had to wait since {@link #retry}. */
    public boolean holdsBack() {
        return holdsBack;
    }

    /** Returns whether payments have had to wait. The caller then offers them again. */
    public boolean retry() {
        boolean had = holdsBack;
        holdsBack = false;
        return had;
    }

    void land(Hash txid) {
        InFlight landed = inFlight.remove(txid);
        if (landed != null) {
            inFlightBytes -= landed.bytes();
        }
    }
}
