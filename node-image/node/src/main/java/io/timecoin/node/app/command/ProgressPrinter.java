package io.timecoin.node.app.command;

import io.timecoin.node.store.ProgressListener;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import picocli.CommandLine.Model.CommandSpec;

/** Periodically prints the progress of the current pass of a command, with the estimated time that the pass still needs. */
final class ProgressPrinter implements ProgressListener {
    /** A command that takes less prints nothing. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(3);

    private final Consumer<String> lines;
    private final LongSupplier nanoTime;
    private long reportedAt;
    private String current = "";
    private long begunAt;

    /** A pass over a pruned chain does not begin at 0. */
    private double begunWith;

    ProgressPrinter(Consumer<String> lines, LongSupplier nanoTime) {
        this.lines = lines;
        this.nanoTime = nanoTime;
        this.reportedAt = nanoTime.getAsLong();
    }

    /** Returns a printer to the command's standard error. */
    static ProgressListener of(CommandSpec command) {
        return new ProgressPrinter(command.commandLine().getErr()::println, System::nanoTime);
    }

    @Override
    public void report(String subject, double done) {
        long now = nanoTime.getAsLong();
        if (!subject.equals(current) || done < begunWith) {
            current = subject;
            begunAt = now;
            begunWith = done;
        }
        if (done > begunWith && now - reportedAt >= REPORT_INTERVAL.toNanos()) {
            reportedAt = now;
            Duration left =
                    Duration.ofNanos(Math.round((now - begunAt) * (1 - done) / (done - begunWith)));
            lines.accept(
                    "%d %% of %s, about %d s left"
                            .formatted((int) (done * 100), subject, Math.max(1, left.toSeconds())));
        }
    }
}
