package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.step.Cooldown;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Limits concurrent outbound handshakes like TCP's congestion window: the limit grows by one with each fast handshake
 * and halves with each slow one. Without it, nodes that start together spend CPU on handshakes that time out, then
 * redial.
 */
final class DialWindow {
    private static final int INITIAL = 2;
    private static final int MAX = 16;

    /** Long enough for four round trips around the world. */
    private static final Duration QUICK = Duration.ofSeconds(1);

    /** A dial that has not connected within this time leaves the window: an unreachable host costs no CPU. */
    static final Duration CONNECTING = Duration.ofMillis(500);

    /** After a slow handshake, the node or its peers count as overloaded for this long. */
    private static final Duration CONGESTED_FOR = Duration.ofMinutes(1);

    /** So many quick handshakes in a row are no chance. */
    static final int QUICK_TO_RECOVER = 3;

    private record Dial(Instant since, boolean connected) {
        boolean isYoungerThan(Duration age, Instant now) {
            return Cooldown.isRunning(since, age, now);
        }
    }

    private final Map<PeerAddress, Dial> running = new TreeMap<>();
    private int size = INITIAL;
    private Instant lastSlow = Instant.MIN;
    private int quickInARow;

    boolean hasRoom(Instant now) {
        return running.values().stream().filter(dial -> dial.connected() || dial.isYoungerThan(CONNECTING, now)).count()
                < size;
    }

    void onDial(PeerAddress address, Instant now) {
        running.put(address, new Dial(now, false));
    }

    void onConnected(PeerAddress address, Instant now) {
        running.replace(address, new Dial(now, true));
    }

    void onCompleted(PeerAddress address, Instant now) {
        Dial dial = running.remove(address);
        if (dial != null) {
            size = Math.clamp(dial.isYoungerThan(QUICK, now) ? size + 1 : size / 2, 1, MAX);
        }
    }

    /** Records the duration of a handshake with a voter, in either direction. */
    void onVoterHandshake(Duration took, Instant now) {
        if (took.compareTo(QUICK) >= 0) {
            lastSlow = now;
            quickInARow = 0;
        } else if (!hasRecovered()) {
            quickInARow++;
        }
    }

    /** Whether the latest handshakes with voters were all quick. */
    boolean hasRecovered() {
        return quickInARow >= QUICK_TO_RECOVER;
    }

    boolean isCongested(Instant now) {
        return Cooldown.isRunning(lastSlow, CONGESTED_FOR, now);
    }

    /** Leaves the window size unchanged: a failure does not indicate load, as the peer may be down or frozen. */
    void onFailed(PeerAddress address) {
        running.remove(address);
    }
}
