package io.timecoin.simulator.network;

import io.timecoin.node.peers.api.PathMonitor;
import java.time.Duration;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Simulates TCP at one end of a connection during an outage, under the product's {@link PathMonitor}. The end learns
 * that the path is back only from its next retransmission or keepalive probe.
 */
final class LostPath {
    /** Linux's bounds for the retransmission timeout, which doubles with each attempt. */
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(200);

    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(2);

    private final VirtualTime time;
    private final BooleanSupplier isCut;
    private final Runnable answered;
    private final Runnable dead;
    private final PathMonitor monitor = new PathMonitor();
    private int retries;
    private boolean isRetransmitting;
    private boolean hasEnded;

    /**
     * Creates the state for an outage that begins now. At most one of the two callbacks runs.
     *
     * @param answered runs when a packet gets through again
     * @param dead runs when the transport gives the connection up
     */
    LostPath(VirtualTime time, BooleanSupplier isCut, Runnable answered, Runnable dead) {
        this.time = time;
        this.isCut = isCut;
        this.answered = answered;
        this.dead = dead;
    }

    /** Starts the timers, whose phases the seed decides. */
    void start(Random random) {
        time.after(Duration.ofNanos(random.nextLong(PathMonitor.PROBE_AFTER.toNanos())), this::probe);
        time.after(Duration.ofNanos(random.nextLong(PathMonitor.CHECK_INTERVAL.toNanos())), this::check);
    }

    /** Called for each lost segment; the first one starts the retransmissions. */
    void onLoss(Duration roundTrip) {
        if (!isRetransmitting) {
            isRetransmitting = true;
            retransmitAfter(MIN_TIMEOUT.plus(roundTrip));
        }
    }

    boolean isSuspect() {
        return monitor.isSuspect();
    }

    private void retransmitAfter(Duration timeout) {
        time.after(
                timeout,
                () -> {
                    if (retryIsLost()) {
                        Duration doubled = timeout.multipliedBy(2);
                        retransmitAfter(doubled.compareTo(MAX_TIMEOUT) < 0 ? doubled : MAX_TIMEOUT);
                    }
                });
    }

    private void probe() {
        if (!isRetransmitting && retryIsLost()) {
            time.after(PathMonitor.CHECK_INTERVAL, this::probe);
        }
    }

    private boolean retryIsLost() {
        if (!isCut.getAsBoolean()) {
            end(answered);
        }
        retries++;
        return !hasEnded;
    }

    private void check() {
        if (monitor.check(retries, false)) {
            end(dead);
        } else if (!hasEnded) {
            time.after(PathMonitor.CHECK_INTERVAL, this::check);
        }
    }

    private void end(Runnable outcome) {
        if (!hasEnded) {
            hasEnded = true;
            outcome.run();
        }
    }
}
