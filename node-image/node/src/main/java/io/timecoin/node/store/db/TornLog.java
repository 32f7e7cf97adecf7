package io.timecoin.node.store.db;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Repairs the newest write-ahead log after a crash during a write, when the file has its new length but only zeros from
 * some sector onward. RocksDB tolerates a missing tail, but treats a zeroed one as corruption.
 *
 * @param content the length without the zeroed sectors
 * @param length the length with them
 */
record TornLog(Path file, long content, long length) {
    /** Bytes that a disk writes atomically. */
    private static final int SECTOR = 512;

    /** Detects a torn log by its zeroed tail, which other kinds of corruption do not have. */
    static Optional<TornLog> of(Path database) throws IOException {
        Optional<Path> newest;
        try (Stream<Path> files = Files.list(database)) {
            newest = files.filter(file -> file.toString().endsWith(".log")).max(Comparator.naturalOrder());
        }
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = Files.readAllBytes(newest.get());
        int written = bytes.length;
        while (written > 0 && bytes[written - 1] == 0) {
            written--;
        }
        int sectors = Math.ceilDiv(written, SECTOR) * SECTOR;
        return sectors < bytes.length
                ? Optional.of(new TornLog(newest.get(), sectors, bytes.length))
                : Optional.empty();
    }

    /** Truncates the zeroed sectors. */
    void truncate() throws IOException {
        resize(content);
    }

    /** Restores the original length. */
    void restore() throws IOException {
        resize(length);
    }

    private void resize(long size) throws IOException {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
            log.setLength(size);
            log.getFD().sync();
        }
    }
}
