package io.timecoin.node.store.backup;

import io.timecoin.node.store.StoreFiles;
import io.timecoin.node.store.db.DirectoryLock;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells what a backup has written from a user's files of the same names. A backup goes to any directory, and must
 * replace or delete only its own.
 *
 * <p>A backup creates its lock file first and deletes it last, so that file marks all that an interrupted one leaves.
 */
final class BackupOwnership {
    /** More than any of the one-line files has. */
    private static final int MAX_LINE_BYTES = 64;

    private static final Pattern PROCESS_ID = Pattern.compile("\\d+");

    private BackupOwnership() {}

    /** Refuses a directory in which writing a backup would replace a user's file. Call it before locking. */
    static void requireNoneInBackup(Path target) {
        requireOwnLock(target);
        if (!isPresent(DirectoryLock.file(target))) {
            for (Path own :
                    Stream.concat(Stream.of(StoreFiles.stagingPath(target)), BackupMark.files(target)).toList()) {
                if (isPresent(own)) {
                    throw StoreException.foreignFile(own);
                }
            }
        }
    }

    /** Refuses a lock file that names no process. */
    static void requireOwnLock(Path directory) {
        requireOwnLine(DirectoryLock.file(directory), PROCESS_ID);
    }

    /** Refuses a file unless it is absent, has this one line, or was emptied by a power cut. */
    static void requireOwnLine(Path file, Pattern line) {
        if (!isPresent(file)) {
            return;
        }
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw StoreException.foreignFile(file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text =
                    new String(in.readNBytes(MAX_LINE_BYTES), StandardCharsets.US_ASCII).replace("\0", "").strip();
            if (!text.isEmpty() && !line.matcher(text).matches()) {
                throw StoreException.foreignFile(file);
            }
        } catch (IOException e) {
            throw StoreException.ofFileError(file, e);
        }
    }

    /**
     * Deletes what an interrupted backup, or its interrupted deletion, has left in this directory.
     *
     * @throws StoreException if no backup has written it; nothing is deleted then
     */
    static void deleteLeftover(Path backup) throws IOException {
        if (!isPresent(backup)) {
            return;
        }
        if (!Files.isDirectory(backup, LinkOption.NOFOLLOW_LINKS)
                || (!entries(backup).isEmpty() && !isPresent(DirectoryLock.file(backup)))) {
            throw StoreException.foreignFile(backup);
        }
        requireOwnLock(backup);
        deleteBackup(backup);
    }

    /** Deletes a backup, and its lock file last. */
    static void deleteBackup(Path backup) throws IOException {
        for (Path entry : entries(backup)) {
            if (!entry.equals(DirectoryLock.file(backup))) {
                StoreFiles.deleteTree(entry);
            }
        }
        StoreFiles.deleteTree(backup);
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    private static boolean isPresent(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }
}
