package io.timecoin.node.store.backup;

import io.timecoin.node.backup.BranchName;
import io.timecoin.node.backup.DownloadLayout;
import io.timecoin.node.backup.LogEntry;
import io.timecoin.node.backup.LogName;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The downloaded log of a continuous backup, which may come from anywhere.
 *
 * @param directory holds the entries, and has the name of their branch
 * @param entries oldest first
 */
public record BackupLog(Path directory, BranchName branch, List<LogName> entries) {
    public BackupLog {
        entries = List.copyOf(entries);
    }

    /**
     * Returns the log in a backup's directory, if it has one.
     *
     * @throws StoreException if it has the logs of several branches, or none that can be read
     */
    public static Optional<BackupLog> in(Path backup) {
        Path logs = backup.resolve(DownloadLayout.LOG);
        if (!backup.endsWith(DownloadLayout.CONTINUOUS) || !Files.isDirectory(logs)) {
            return Optional.empty();
        }
        List<BranchName> branches = names(logs).stream().flatMap(name -> BranchName.parse(name).stream()).toList();
        if (branches.size() != 1) {
            throw StoreException.corrupt(logs, "it has the logs of " + branches.size() + " branches, and not of one");
        }
        Path directory = logs.resolve(branches.getFirst().toString());
        return Optional.of(
                new BackupLog(
                        directory,
                        branches.getFirst(),
                        names(directory).stream()
                                .flatMap(name -> LogName.parse(name).stream())
                                .filter(LogName::isEntry)
                                .sorted()
                                .toList()));
    }

    private static List<String> names(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (IOException e) {
            throw StoreException.ofFileError(directory, e);
        }
    }

    /** Names an entry as {@code spec.restore.lastEntry} does. */
    public String pathOf(LogName entry) {
        return branch + "/" + entry;
    }

    boolean has(LogName entry) {
        return Collections.binarySearch(entries, entry) >= 0;
    }

    /**
     * Reads an entry, without verifying its blocks and payments.
     *
     * @throws IllegalArgumentException if it is damaged
     */
    public LogEntry read(LogName name) {
        try (InputStream in = Files.newInputStream(directory.resolve(name.toString()))) {
            return LogEntry.parse(branch, name, Bytes.wrap(in.readNBytes(LogEntry.MAX_BYTES)));
        } catch (IOException e) {
            throw StoreException.ofFileError(directory, e);
        }
    }
}
