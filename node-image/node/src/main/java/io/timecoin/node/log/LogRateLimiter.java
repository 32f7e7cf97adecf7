package io.timecoin.node.log;

import java.time.Duration;
import java.time.Instant;

/** Rate-limits one kind of log line per minute, because peers can trigger any number of them. */
final class LogRateLimiter {
    /** Lines allowed per window: enough to diagnose a problem. */
    static final int LINES = 10;

    static final Duration WINDOW = Duration.ofMinutes(1);

    private Instant windowStart = Instant.MIN;
    private int lines;
    private long withheld;

    /** Returns whether a line may be written now; if not, counts it as withheld. */
    boolean tryAcquire(Instant now) {
        if (!now.isBefore(windowStart) && now.minus(WINDOW).isBefore(windowStart)) {
            if (lines == LINES) {
                withheld++;
                return false;
            }
        } else {
            windowStart = now;
            lines = 0;
        }
        lines++;
        return true;
    }

    /** Adds to an admitted line the number of lines withheld since the previous one. */
    LogLine addWithheldCount(LogLine line) {
        if (withheld == 0) {
            return line;
        }
        LogLine finished = line.with("withheld", withheld);
        withheld = 0;
        return finished;
    }
}
