package io.timecoin.node.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The files of an open store, as a kill of its process would leave them. */
final class Crash {
    private Crash() {}

    /** Copies them to a new data directory. Nothing may be written meanwhile. */
    static Path copy(Path data, Path to) throws IOException {
        Files.createDirectories(to.resolve("chain"));
        for (Path file : files(data)) {
            Files.copy(file, to.resolve("chain").resolve(file.getFileName()));
        }
        return to;
    }

    /** The write-ahead log that is being written. */
    static Path log(Path data) throws IOException {
        return files(data).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** A copy in which the log ends after so many bytes. */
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
