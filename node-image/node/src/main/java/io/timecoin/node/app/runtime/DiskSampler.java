package io.timecoin.node.app.runtime;

import io.timecoin.node.status.DiskSpace;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures the data directory and its file system on a thread of its own, so that a slow disk delays no request. */
final class DiskSampler {
    /** About as often as the operator polls an idle network, and Prometheus scrapes it. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final File directory;
    private final DiskTrend trend = new DiskTrend();
    private volatile DiskSpace latest;

    private DiskSampler(File directory) {
        this.directory = directory;
        latest = measure(directory, trend);
    }

    /**
     * Takes the first sample, and starts the thread.
     *
     * @param open sampling ends when it is closed
     */
    static DiskSampler start(Path directory, CloseStack open) {
        DiskSampler sampler = new DiskSampler(directory.toFile());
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
            }
        } catch (InterruptedException stopped) {
            // The node is shutting down.
        }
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
