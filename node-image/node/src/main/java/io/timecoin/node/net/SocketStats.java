package io.timecoin.node.net;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Holds socket statistics since the node started. The I/O thread writes them, and any thread may read them. */
public final class SocketStats {
    private final LongAdder rejected = new LongAdder();
    private final LongAdder pauses = new LongAdder();
    private final LongAdder queuedBytes = new LongAdder();
    private final LongAdder parsingNanos = new LongAdder();
    private final AtomicLong unfinishedBytes = new AtomicLong();
    private final Map<DropReason, LongAdder> dropped = new EnumMap<>(DropReason.class);

    SocketStats() {
        for (DropReason reason : DropReason.values()) {
            dropped.put(reason, new LongAdder());
        }
    }

    void countRejected() {
        rejected.increment();
    }

    void countPause() {
        pauses.increment();
    }

    void countDropped(DropReason reason) {
        adder(reason).increment();
    }

    void addQueued(long bytes) {
        queuedBytes.add(bytes);
    }

    void addParsing(long nanos) {
        parsingNanos.add(nanos);
    }

    void setUnfinished(long bytes) {
        unfinishedBytes.set(bytes);
    }

    /** Returns the number of inbound connections rejected by a limit. */
    public long rejected() {
        return rejected.sum();
    }

    /** Returns how often a connection has waited for its account. */
    public long pauses() {
        return pauses.sum();
    }

    /** Returns the bytes queued for all peers. */
    public long queuedBytes() {
        return queuedBytes.sum();
    }

    /** Returns the bytes of partially received messages from all peers. */
    public long unfinishedBytes() {
        return unfinishedBytes.get();
    }

    /** Returns the total time spent parsing peer messages, in nanoseconds. */
    public long parsingNanos() {
        return parsingNanos.sum();
    }

    /** Returns the number of connections dropped for the reason. */
    public long dropped(DropReason reason) {
        return adder(reason).sum();
    }

    private LongAdder adder(DropReason reason) {
        return Objects.requireNonNull(dropped.get(reason));
    }
}
