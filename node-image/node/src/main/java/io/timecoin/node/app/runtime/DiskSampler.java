package io.timecoin.node.app.runtime;

import io.timecoin.node.status.DiskSpace;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Measures the data directory and its file system on a thread of its own, so that a slow disk delays no request. */
final class DiskSampler {
    private static final Logger LOG = LoggerFactory.getLogger("store");

    /** About as often as the operator polls an idle network, and Prometheus scrapes it. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The limits of the warning {@code DiskAlmostFull}, so that the owner learns why payments are limited. */
    private static final double SHORT_SHARE = 0.1;

    private static final long PLENTY_BYTES = 1L << 30;

    private final File directory;
    private final Consumer<Boolean> shortage;
    private final DiskTrend trend = new DiskTrend();
    private volatile DiskSpace latest;
    private boolean wasShort;

    private DiskSampler(File directory, Consumer<Boolean> shortage) {
        this.directory = directory;
        this.shortage = shortage;
        latest = measure(directory, trend);
    }

    /**
     * Takes the first sample, and starts the thread.
     *
     * @param shortage is told when the disk becomes short of space, and when that ends
     * @param open sampling ends when it is closed
     */
    static DiskSampler start(Path directory, Consumer<Boolean> shortage, CloseStack open) {
        DiskSampler sampler = new DiskSampler(directory.toFile(), shortage);
        sampler.reportShortage();
        // File calls would block the carrier of a virtual thread, and there may be only one.
        open.onClose(Thread.ofPlatform().name("disk").daemon().start(sampler::repeat)::interrupt);
        return sampler;
    }

    /** Returns the newest sample. Thread-safe. */
    DiskSpace latest() {
        return latest;
    }

    private void repeat() {
        try {
            while (true) {
                Thread.sleep(INTERVAL);
                latest = measure(directory, trend);
                reportShortage();
            }
        } catch (InterruptedException stopped) {
            // The node is shutting down.
        }
    }

    private void reportShortage() {
        if (isShort(latest) != wasShort) {
            wasShort = !wasShort;
            LOG.atLevel(wasShort ? Level.WARN : Level.INFO)
                    .addKeyValue("freeBytes", latest.freeBytes())
                    .log(
                            wasShort
                                    ? "the disk is almost full: as a voter, this node claims only 4 MB of payments in each block interval, but still stores all that the others make final"
                                    : "the disk has room again");
            shortage.accept(wasShort);
        }
    }

    /** A tenth of a large shared disk is plenty, as long as it holds a gibibyte and a copy of the node's data. */
    static boolean isShort(DiskSpace disk) {
        return disk.freeBytes() < SHORT_SHARE * (double) disk.totalBytes()
                && disk.freeBytes() < Math.max(PLENTY_BYTES, disk.dataBytes());
    }

    private static DiskSpace measure(File directory, DiskTrend trend) {
        long total = directory.getTotalSpace();
        long free = directory.getUsableSpace();
        if (total > 0) {
            trend.add(Duration.ofNanos(System.nanoTime()), total - free);
        }
        return DiskSpace.of(total, free, size(directory), trend.bytesPerSecond(free));
    }

    /** A file that the store deletes during the scan counts as 0. */
    private static long size(File file) {
        return Optional.ofNullable(file.listFiles())
                .map(files -> Stream.of(files).mapToLong(DiskSampler::size).sum())
                .orElseGet(file::length);
    }
}
