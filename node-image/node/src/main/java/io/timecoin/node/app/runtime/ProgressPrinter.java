package io.timecoin.node.app.runtime;

import io.timecoin.node.store.ProgressListener;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Periodically prints the progress of the current pass of a command or a start, with the estimated time that the pass
 * still needs.
 */
public final class ProgressPrinter implements ProgressListener {
    /** A command that takes less prints nothing. */
    private static final Duration COMMAND_INTERVAL = Duration.ofSeconds(3);

    private final Consumer<String> lines;
    private final LongSupplier nanoTime;
    private final Duration interval;
    private long reportedAt;
    private String current = "";
    private long begunAt;

    /** A pass over a pruned chain does not begin at 0. */
    private double begunWith;

    ProgressPrinter(Consumer<String> lines, LongSupplier nanoTime, Duration interval) {
        this.lines = lines;
        this.nanoTime = nanoTime;
        this.interval = interval;
        this.reportedAt = nanoTime.getAsLong();
    }

    /** Returns a printer to a command's standard error. */
    public static ProgressListener to(PrintWriter err) {
        return new ProgressPrinter(err::println, System::nanoTime, COMMAND_INTERVAL);
    }

    /** Returns a text such as {@code 35 % of the blocks}. */
    static String share(String subject, double done) {
        return "%d %% of %s".formatted((int) (done * 100), subject);
    }

    @Override
    public void report(String subject, double done) {
        long now = nanoTime.getAsLong();
        if (!subject.equals(current) || done < begunWith) {
            current = subject;
            begunAt = now;
            begunWith = done;
        }
        if (done > begunWith && now - reportedAt >= interval.toNanos()) {
            reportedAt = now;
            Duration left = Duration.ofNanos(Math.round((now - begunAt) * (1 - done) / (done - begunWith)));
            lines.accept("%s, about %d s left".formatted(share(subject, done), Math.max(1, left.toSeconds())));
        }
    }
}
