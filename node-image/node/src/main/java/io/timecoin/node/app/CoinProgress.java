package io.timecoin.node.app;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.LongSupplier;

/** Periodically prints the progress (0 to 1) of a scan of the UTXO set, with the estimated time remaining. */
final class CoinProgress implements DoubleConsumer {
    /** A scan shorter than this prints nothing. */
    private static final Duration TELL_EVERY = Duration.ofSeconds(3);

    private final Consumer<String> lines;
    private final LongSupplier nanoTime;
    private final long begunAt;
    private long toldAt;

    CoinProgress(Consumer<String> lines, LongSupplier nanoTime) {
        this.lines = lines;
        this.nanoTime = nanoTime;
        this.begunAt = nanoTime.getAsLong();
        this.toldAt = begunAt;
    }

    @Override
    public void accept(double done) {
        long now = nanoTime.getAsLong();
        if (done > 0 && now - toldAt >= TELL_EVERY.toNanos()) {
            toldAt = now;
            Duration left = Duration.ofNanos(Math.round((now - begunAt) * (1 - done) / done));
            lines.accept(
                    "%d %% of the coins, about %d s left"
                            .formatted((int) (done * 100), Math.max(1, left.toSeconds())));
        }
    }
}
