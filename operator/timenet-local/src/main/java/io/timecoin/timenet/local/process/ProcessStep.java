package io.timecoin.timenet.local.process;

import io.timecoin.cli.context.ProcessRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The next action that moves a masternode's process towards its desired state.
 *
 * <p>The action is a pure function of the state on disk, so a new supervisor continues where a killed one stopped.
 */
public sealed interface ProcessStep {
    /** The grace period for an immediate shutdown. */
    Duration GRACE = Duration.ofSeconds(10);

    /** The grace period for a coordinated shutdown: ten minutes to wait for the quorum, plus time to exit. */
    Duration COORDINATED_GRACE = Duration.ofMinutes(10).plus(GRACE);

    /** The maximum delay before a crashed process is restarted. */
    Duration MAX_BACKOFF = Duration.ofSeconds(30);

    /**
     * The uptime after which the count of consecutive crashes is reset. It is that of Kubernetes, and of a probation.
     */
    Duration BACKOFF_RESET = Duration.ofMinutes(10);

    /**
     * Starts the process.
     *
     * @param crashes the number of consecutive crashes so far
     */
    record Start(int crashes) implements ProcessStep {}

    /** Sends SIGTERM; repeated if the clock has been set back. */
    record Terminate() implements ProcessStep {}

    /** Sends SIGKILL, because the grace period has expired. */
    record Kill() implements ProcessStep {}

    /** Does nothing for now. */
    record Wait() implements ProcessStep {}

    /**
     * The desired and actual state of a masternode's process.
     *
     * @param wanted the revision to run; empty for none
     * @param stopped whether it was stopped manually or is hibernated
     * @param atOnce whether it must skip the coordinated shutdown
     * @param process the most recently started process
     * @param alive whether that process is running
     */
    record Facts(
            Optional<String> wanted, boolean stopped, boolean atOnce, Optional<ProcessRecord> process, boolean alive) {}

    /** Decides the next action. */
    static ProcessStep next(Facts facts, Instant now) {
        return facts.process()
                .map(process -> facts.alive() ? whileAlive(facts, process, now) : whileExited(facts, process, now))
                .orElseGet(() -> isWanted(facts) ? new Start(0) : new Wait());
    }

    private static boolean isWanted(Facts facts) {
        return facts.wanted().isPresent() && !facts.stopped();
    }

    private static ProcessStep whileAlive(Facts facts, ProcessRecord process, Instant now) {
        boolean leaving = facts.stopped() || !process.revision().equals(facts.wanted().orElse(""));
        if (process.stopRequested().isEmpty()) {
            return leaving ? new Terminate() : new Wait();
        }
        Instant asked = process.stopRequested().get();
        if (now.isBefore(asked)) {
            return new Terminate();
        }
        return now.isBefore(asked.plus(facts.atOnce() ? GRACE : COORDINATED_GRACE)) ? new Wait() : new Kill();
    }

    private static ProcessStep whileExited(Facts facts, ProcessRecord process, Instant now) {
        if (!isWanted(facts)) {
            return new Wait();
        }
        boolean asked = process.stopRequested().isPresent();
        if (asked || !process.revision().equals(facts.wanted().orElse(""))) {
            return new Start(0);
        }
        boolean clockWasSetBack = now.isBefore(process.startedAt());
        if (!clockWasSetBack && now.isBefore(process.startedAt().plus(backoff(process.crashes())))) {
            return new Wait();
        }
        boolean settled = !now.isBefore(process.startedAt().plus(BACKOFF_RESET));
        return new Start(settled ? 0 : process.crashes() + 1);
    }

    /** Returns the delay since the last start: none for the first crash, then 2, 4, 8 … seconds. */
    private static Duration backoff(int crashes) {
        if (crashes == 0) {
            return Duration.ZERO;
        }
        Duration doubled = Duration.ofSeconds(1L << Math.min(crashes, 10));
        return doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF;
    }
}
