package io.timecoin.bench.wan;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.random.RandomGenerator;

/**
 * Decides which packets arrive, and when. All have the same delay, so they keep their order. Times are readings of
 * {@link System#nanoTime}, and the class is thread-safe.
 */
final class DelayLine {
    /** Bounds memory. At a round trip of 150 ms it is filled by 3.5 Gbit/s, more than the relay can carry. */
    static final int MAX_BYTES_IN_FLIGHT = 32 << 20;

    private final long delayNanos;
    private final double lossPercent;
    private final RandomGenerator random;
    private final Queue<InFlight> inFlight = new ArrayDeque<>();
    private int bytesInFlight;
    private boolean inOutage;
    private long delivered;
    private long lost;
    private long lostInOutages;

    private static final class InFlight {
        private final byte[] packet;
        private final long due;

        InFlight(byte[] packet, long due) {
            this.packet = packet;
            this.due = due;
        }
    }

    DelayLine(WanConditions conditions, RandomGenerator random) {
        this.delayNanos = conditions.roundTrip().toNanos() / 2;
        this.lossPercent = conditions.lossPercent();
        this.random = random;
    }

    synchronized void send(byte[] packet, long now) {
        if (inOutage) {
            lostInOutages++;
        } else if (random.nextDouble(100) < lossPercent || bytesInFlight + packet.length > MAX_BYTES_IN_FLIGHT) {
            lost++;
        } else {
            inFlight.add(new InFlight(packet, now + delayNanos));
            bytesInFlight += packet.length;
        }
    }

    /** Removes the oldest packet if it is due. */
    synchronized Optional<byte[]> receive(long now) {
        InFlight oldest = inFlight.peek();
        if (oldest == null || oldest.due - now > 0) {
            return Optional.empty();
        }
        inFlight.remove();
        bytesInFlight -= oldest.packet.length;
        delivered++;
        return Optional.of(oldest.packet);
    }

    /** Returns the time until the oldest packet is due: zero if it is overdue, and empty if none is in flight. */
    synchronized Optional<Duration> untilNext(long now) {
        return Optional.ofNullable(inFlight.peek()).map(oldest -> Duration.ofNanos(Math.max(0, oldest.due - now)));
    }

    /** Begins or ends an outage. Packets that are already in flight still arrive. */
    synchronized void setOutage(boolean outage) {
        inOutage = outage;
    }

    synchronized PacketCounts counts() {
        return new PacketCounts(delivered, lost, lostInOutages);
    }
}
