package io.timecoin.node.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Copies the files of an open store as a process crash would leave them. */
final class Crash {
    private Crash() {}

    /**
     * Copies the files to a new data directory, and retries if RocksDB flushed or compacted meanwhile. No other thread
     * may write.
     */
    static Path copy(Path data, Path to) throws IOException {
        Files.createDirectories(to.resolve("chain"));
        while (!copyAtRest(data, to)) {
            for (Path file : files(to)) {
                Files.delete(file);
            }
        }
        return to;
    }

    private static boolean copyAtRest(Path data, Path to) throws IOException {
        try {
            Map<Path, Long> before = sizes(data);
            for (Path file : before.keySet()) {
                Files.copy(file, to.resolve("chain").resolve(file.getFileName()));
            }
            return before.equals(sizes(data));
        } catch (NoSuchFileException compactedAway) {
            if (!Files.isDirectory(data.resolve("chain"))) {
                throw compactedAway;
            }
            return false;
        }
    }

    private static Map<Path, Long> sizes(Path data) throws IOException {
        Map<Path, Long> sizes = new HashMap<>();
        for (Path file : files(data)) {
            sizes.put(file, Files.size(file));
        }
        return sizes;
    }

    /** The active write-ahead log. */
    static Path log(Path data) throws IOException {
        return files(data).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Makes a copy whose log is truncated to this length. */
    static Path cut(Path data, long length, Path to) throws IOException {
        try (FileChannel log = FileChannel.open(log(copy(data, to)), StandardOpenOption.WRITE)) {
            log.truncate(length);
        }
        return to;
    }

    private static List<Path> files(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("chain"))) {
            return files.toList();
        }
    }
}
