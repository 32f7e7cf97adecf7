package io.timecoin.node.store.db;

import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Checks RocksDB's files for what it does not report itself. */
final class DatabaseFiles {
    private DatabaseFiles() {}

    /**
     * Requires a write-ahead log, which may hold the only copy of the latest writes. RocksDB always keeps one but
     * treats a missing one as empty; it only detects missing older logs.
     */
    static void requireLog(Path directory) {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*.log")) {
            if (!logs.iterator().hasNext()) {
                throw StoreException.corrupt(directory, "its log is missing");
            }
        } catch (NoSuchFileException e) {
            throw StoreException.corrupt(directory, "it is missing", e);
        } catch (IOException e) {
            throw StoreException.ofFileError(directory, e);
        }
    }

    /** Returns the manifest's name and length, which grows with every change; empty while it is being replaced. */
    static Optional<String> manifestVersion(Path directory) {
        try {
            String list = Files.readString(directory.resolve("CURRENT")).strip();
            return Optional.of(list + " " + Files.size(directory.resolve(list)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw StoreException.ofFileError(directory, e);
        }
    }
}
