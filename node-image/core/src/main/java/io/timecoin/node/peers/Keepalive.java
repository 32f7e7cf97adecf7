package io.timecoin.node.peers;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Tracks the liveness of a ready connection; any traffic counts as a response (protocol.md, Reference nodes). */
final class Keepalive {
    /** A peer can claim any time, so the clock offset is clamped to one day. */
    private static final long MAX_OFFSET_SECONDS = 86_400;

    private long nonce;
    private Optional<Instant> unanswered = Optional.empty();
    private boolean silentSincePing;
    private boolean hasReceivedTraffic;
    private Optional<Duration> roundTrip = Optional.empty();
    private Optional<Duration> clockOffset = Optional.empty();
    private long pongs;
    private int missed;

    /** Records a ping and returns its nonce. A counter is enough, because a pong proves only liveness. */
    long ping(Instant now) {
        nonce++;
        unanswered = Optional.of(now);
        silentSincePing = true;
        return nonce;
    }

    /** Records any inbound traffic. */
    void onTraffic() {
        silentSincePing = false;
        hasReceivedTraffic = true;
        missed = 0;
    }

    /**
     * Records a pong; only the reply to the latest ping is counted and timed.
     *
     * @param timestamp the peer's Unix time in seconds
     */
    void onPong(long pongNonce, long timestamp, Instant now) {
        if (pongNonce == nonce && unanswered.isPresent()) {
            Duration took = Duration.between(unanswered.get(), now);
            roundTrip = Optional.of(took);
            clockOffset = Optional.of(offset(timestamp, now.minus(took.dividedBy(2))));
            unanswered = Optional.empty();
            pongs++;
        }
    }

    /** Ends the current ping interval and returns true if nothing arrived during it. */
    boolean onInterval() {
        if (silentSincePing) {
            missed++;
        }
        return silentSincePing;
    }

    /** Whether any traffic has arrived, which shows that the peer accepted the connection too. */
    boolean hasReceivedTraffic() {
        return hasReceivedTraffic;
    }

    Optional<Duration> roundTrip() {
        return roundTrip;
    }

    /** Returns a conservative estimate of how far the peer's clock is ahead, from whole-second timestamps. */
    Optional<Duration> clockOffset() {
        return clockOffset;
    }

    /** Returns the smallest offset consistent with the timestamp, which is truncated to a second. */
    private static Duration offset(long timestamp, Instant here) {
        long second = here.getEpochSecond();
        long told = Math.clamp(timestamp, second - MAX_OFFSET_SECONDS, second + MAX_OFFSET_SECONDS);
        if (told == second) {
            return Duration.ZERO;
        }
        return Duration.between(here, Instant.ofEpochSecond(told > second ? told : told + 1));
    }

    long pongs() {
        return pongs;
    }

    int missed() {
        return missed;
    }
}
