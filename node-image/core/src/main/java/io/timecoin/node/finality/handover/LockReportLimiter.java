package io.timecoin.node.finality.handover;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.step.BoundedMap;
import io.timecoin.node.step.Cooldown;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Limits how often a voter is sent this node's lock report, which may have 4 MB and 128 signatures. */
final class LockReportLimiter {
    private static final Duration WINDOW = Duration.ofSeconds(1);

    /** An honest voter asks about two sets, every two seconds. */
    private static final int ANSWERS_PER_WINDOW = 2;

    /** More than the voters of two sets. */
    private static final int VOTERS = 256;

    private record Window(Instant start, int answers) {
        boolean contains(Instant now) {
            return Cooldown.isRunning(start, WINDOW, now);
        }
    }

    private final Map<PublicKey, Window> windows = new BoundedMap<>(VOTERS);

    /** Returns whether to answer a request and, if so, counts it. */
    boolean admit(PublicKey voter, Instant now) {
        Window window = windows.get(voter);
        if (window == null || !window.contains(now)) {
            window = new Window(now, 0);
        }
        if (window.answers() == ANSWERS_PER_WINDOW) {
            return false;
        }
        windows.put(voter, new Window(window.start(), window.answers() + 1));
        return true;
    }
}
