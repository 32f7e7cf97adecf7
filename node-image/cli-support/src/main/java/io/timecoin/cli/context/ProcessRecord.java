package io.timecoin.cli.context;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records a started process, so that it can be found again even if PIDs are reused.
 *
 * @param startedAt the wall-clock start time; the clock may have been adjusted since
 * @param revision the revision that it runs
 * @param crashes the number of consecutive crashes before this start
 * @param stopRequestedAt when it was asked to stop, or null
 * @param birth the boot ID and start tick, which are independent of the clock; null without /proc, and in records of
 *     version 1.0.0
 */
public record ProcessRecord(
        long pid,
        Instant startedAt,
        String revision,
        int crashes,
        @Nullable Instant stopRequestedAt,
        @Nullable String birth) {
    public ProcessRecord stopping(Instant now) {
        return new ProcessRecord(pid, startedAt, revision, crashes, now, birth);
    }

    public Optional<Instant> stopRequested() {
        return Optional.ofNullable(stopRequestedAt);
    }

    /** Identifies this run of the node, like a Pod's UID on Kubernetes. */
    public String instance() {
        return pid + "@" + startedAt.toEpochMilli();
    }
}
