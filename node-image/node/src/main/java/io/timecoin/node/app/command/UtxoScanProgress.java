package io.timecoin.node.app.command;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.LongSupplier;

/** Periodically prints the progress (0 to 1) of a scan of the UTXO set, with the estimated time remaining. */
final class UtxoScanProgress implements DoubleConsumer {
    /** A scan shorter than this prints nothing. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(3);

    private final Consumer<String> lines;
    private final LongSupplier nanoTime;
    private final long begunAt;
    private long reportedAt;

    UtxoScanProgress(Consumer<String> lines, LongSupplier nanoTime) {
        this.lines = lines;
        this.nanoTime = nanoTime;
        this.begunAt = nanoTime.getAsLong();
        this.reportedAt = begunAt;
    }

    @Override
    public void accept(double done) {
        long now = nanoTime.getAsLong();
        if (done > 0 && now - reportedAt >= REPORT_INTERVAL.toNanos()) {
            reportedAt = now;
            Duration left = Duration.ofNanos(Math.round((now - begunAt) * (1 - done) / done));
            lines.accept(
                    "%d %% of the UTXO set, about %d s left"
                            .formatted((int) (done * 100), Math.max(1, left.toSeconds())));
        }
    }
}
