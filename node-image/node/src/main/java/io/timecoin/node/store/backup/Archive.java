package io.timecoin.node.store.backup;

import io.timecoin.api.file.Fsync;
import io.timecoin.node.backup.DownloadLayout;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.ChainVerifier;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.StoreFiles;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.DirectoryLock;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.store.verify.CopyVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a directory of {@link Backup}s, named by time ({@code 2026-11-01T030000Z}) and ordered by height. Plain files
 * describe them to the operator's upload to an object store, which cannot open the database.
 */
public record Archive(Path directory) {
    private static final Logger LOG = LoggerFactory.getLogger("store");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private static final Pattern NAME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d{6}Z");

    /** Holds a backup while it is written or deleted, so that every timestamped directory is complete. */
    private static final String UNFINISHED = "unfinished";

    /** Subdirectory for backups with blocks that a rewind dropped. A restore never selects one automatically. */
    private static final String DROPPED = "dropped";

    /** File with the name of the verified backup that was added last, which the operator uploads. */
    private static final String LATEST = "latest";

    private static final String NEXT_LATEST = LATEST + ".new";

    /** File in each backup with the chain's genesis. */
    private static final String GENESIS = "genesis.json";

    /** File in each backup with 32 bytes for each height from 0: the block's hash, or zeros if it is unknown. */
    private static final String BLOCK_HASHES = "block-hashes";

    /** A new backup in the archive. */
    public record Added(Path directory, CopyVerdict verdict) {}

    /**
     * Backs up a data directory, then moves backups of a dropped branch aside and deletes the oldest ones. An unproven
     * backup does not become {@link #LATEST}, moves no other aside, and never replaces the newest proven one.
     *
     * @param keep how many backups to retain, including the new one
     * @throws StoreException if the directory has a file of the user's under a name that an archive needs
     */
    public Added add(Path data, ChainVerifier verifier, Instant now, int keep, ProgressListener progress) {
        BackupOwnership.requireOwnLock(directory);
        BackupOwnership.requireOwnLine(directory.resolve(LATEST), NAME);
        BackupOwnership.requireOwnLine(directory.resolve(NEXT_LATEST), NAME);
        try (DirectoryLock _ = DirectoryLock.acquire(directory)) {
            Hash genesis = verifier.genesis().hash();
            List<ArchivedBackup> earlier = readable(directory, genesis);
            BackupOwnership.deleteLeftover(directory.resolve(UNFINISHED));
            CopyVerdict verdict = create(data, verifier, earlier, progress);
            describe(directory.resolve(UNFINISHED), verifier.genesis());
            ArchivedBackup made = ArchivedBackup.read(StoreFiles.move(directory, UNFINISHED, unusedName(now)));
            switch (verdict) {
                case CopyVerdict.Verified _ -> retainAfterVerified(made, earlier, keep);
                case CopyVerdict.Unproven _ -> retainAfterUnproven(made, earlier, keep);
            }
            return new Added(made.directory(), verdict);
        } catch (IOException e) {
            throw StoreException.ofFileError(directory, e);
        }
    }

    /**
     * Skips the signatures that the last verified backup has too. They would take hours of each run on an old chain.
     */
    private CopyVerdict create(
            Path data, ChainVerifier verifier, List<ArchivedBackup> earlier, ProgressListener progress) {
        Path target = directory.resolve(UNFINISHED);
        Optional<Path> verified =
                earlier.stream().map(ArchivedBackup::directory).filter(BackupMark::isVerified).findFirst();
        if (verified.isEmpty()) {
            return Backup.create(data, target, verifier, progress);
        }
        try (Database previous = StoreFiles.openForReading(verified.get())) {
            return Backup.create(data, target, verifier, certificate -> has(previous, certificate), progress);
        }
    }

    private static boolean has(Database backup, CommitCertificate certificate) {
        try {
            return backup.rows()
                    .get(Column.CERTIFICATES, StoreCodec.key(certificate.height()))
                    .equals(Optional.of(StoreCodec.ofCertificate(certificate)));
        } catch (StoreException damaged) {
            // A damaged backup must not block a new one, whose signatures are then verified.
            LOG.debug("cannot compare with the previous backup: {}", damaged.getMessage());
            return false;
        }
    }

    private void retainAfterVerified(ArchivedBackup made, List<ArchivedBackup> earlier, int keep) throws IOException {
        Path latest = directory.resolve(NEXT_LATEST);
        Fsync.rename(Files.writeString(latest, made.directory().getFileName() + "\n"), directory.resolve(LATEST));
        int kept = 1;
        for (ArchivedBackup backup : earlier) {
            if (backup.conflictsWith(made)) {
                moveToDropped(backup);
            } else if (kept < keep) {
                kept++;
            } else {
                delete(backup);
            }
        }
        pruneDropped(readable(directory.resolve(DROPPED), made.genesis()), keep - kept + 1);
    }

    /** Keeps proven backups in preference to unproven ones, and at least one of them. */
    private void retainAfterUnproven(ArchivedBackup made, List<ArchivedBackup> earlier, int keep) throws IOException {
        List<ArchivedBackup> provenFirst =
                earlier.stream()
                        .filter(backup -> !backup.conflictsWith(made))
                        .sorted(Comparator.comparing(backup -> BackupMark.isUnproven(backup.directory())))
                        .toList();
        boolean hasProven = !provenFirst.isEmpty() && !BackupMark.isUnproven(provenFirst.getFirst().directory());
        int room = Math.max(keep - 1, hasProven ? 1 : 0);
        for (ArchivedBackup backup : provenFirst.stream().skip(room).toList()) {
            delete(backup);
        }
    }

    private static void describe(Path backup, Genesis genesis) throws IOException {
        Fsync.file(Files.writeString(backup.resolve(GENESIS), genesis.toJson()));
        ArchivedBackup.read(backup).writeBlockHashes(backup.resolve(BLOCK_HASHES));
        Fsync.file(backup.resolve(BLOCK_HASHES));
    }

    /** Returns an unused name; a clock that was set back may repeat one. */
    private String unusedName(Instant now) {
        return Stream.iterate(now, time -> time.plusSeconds(1))
                .map(TIME::format)
                .filter(name -> !Files.exists(directory.resolve(name)))
                .filter(name -> !Files.exists(directory.resolve(DROPPED).resolve(name)))
                .findFirst()
                .orElseThrow();
    }

    private void moveToDropped(ArchivedBackup backup) throws IOException {
        Path dropped = Files.createDirectories(directory.resolve(DROPPED));
        Files.move(backup.directory(), dropped.resolve(backup.directory().getFileName()));
        LOG.warn("{} has blocks that the network has dropped; moved it to {}", backup.directory(), dropped);
    }

    /** Frees space for new backups. Deletes a backup only if a newer one contains all its blocks. */
    private void pruneDropped(List<ArchivedBackup> dropped, int room) throws IOException {
        for (int index = dropped.size() - 1; index >= room; index--) {
            ArchivedBackup backup = dropped.get(index);
            if (dropped.subList(0, index).stream().anyMatch(newer -> !newer.conflictsWith(backup))) {
                delete(backup);
            }
        }
    }

    private void delete(ArchivedBackup backup) throws IOException {
        BackupOwnership.deleteBackup(Files.move(backup.directory(), directory.resolve(UNFINISHED)));
    }

    /** Lists a chain's backups, newest first. Skips unreadable ones, so that they cannot block a new backup. */
    private static List<ArchivedBackup> readable(Path directory, Hash genesis) {
        List<ArchivedBackup> backups = new ArrayList<>();
        for (Path entry : timestampedEntries(directory)) {
            try {
                backups.add(ArchivedBackup.read(entry));
            } catch (StoreException e) {
                LOG.warn("delete the backup {}, which cannot be read: {}", entry, e.getMessage());
            }
        }
        return newestFirst(backups.stream(), genesis);
    }

    /** Deletes the chain in the data directory of an archive's mirror node, and keeps its key. */
    public static void discardMirror(Path data) {
        try (DirectoryLock _ = DirectoryLock.acquire(data)) {
            StoreFiles.discard(data);
        }
    }

    /**
     * Returns the directory if it is a backup, the continuous backup in it, or else the chain's newest backup in it or
     * its nested archives.
     *
     * @throws StoreException if there is none, one is damaged, or two conflict; it never falls back to an older one
     */
    public static Path findBackup(Path directory, Hash genesis) {
        if (StoreFiles.exists(directory)) {
            return directory;
        }
        Path continuous = directory.resolve(DownloadLayout.CONTINUOUS);
        if (BackupLog.in(continuous).isPresent()) {
            return continuous;
        }
        List<ArchivedBackup> backups = candidates(directory, genesis);
        if (backups.isEmpty()) {
            throw StoreException.noBackup(directory, genesis.toHex());
        }
        ArchivedBackup newest = backups.getFirst();
        for (ArchivedBackup other : backups) {
            if (newest.conflictsWith(other)) {
                throw StoreException.noNewestBackup(
                        directory,
                        "%s and %s are on different branches, as after a rewind"
                                .formatted(newest.directory(), other.directory()));
            }
        }
        return newest.directory();
    }

    /** Returns the files with a genesis that a backup, or the backups that {@link #findBackup} considers, carry. */
    public static List<Path> genesisFiles(Path directory) {
        return Stream.concat(Stream.of(directory), backupsIn(directory))
                .map(backup -> backup.resolve(GENESIS))
                .filter(Files::isRegularFile)
                .toList();
    }

    /** Returns the newest backup that {@link #findBackup} considers and that is not marked as unproven. */
    public static Optional<Path> findProven(Path directory, Hash genesis) {
        return candidates(directory, genesis).stream()
                .map(ArchivedBackup::directory)
                .filter(backup -> !BackupMark.isUnproven(backup))
                .findFirst();
    }

    private static List<ArchivedBackup> candidates(Path directory, Hash genesis) {
        return newestFirst(backupsIn(directory).map(entry -> candidate(directory, entry)), genesis);
    }

    private static Stream<Path> backupsIn(Path directory) {
        return Stream.concat(
                        Stream.of(directory), entries(directory).stream().filter(entry -> !entry.endsWith(DROPPED)))
                .flatMap(archive -> timestampedEntries(archive).stream());
    }

    private static ArchivedBackup candidate(Path directory, Path entry) {
        try {
            return ArchivedBackup.read(entry);
        } catch (StoreException e) {
            throw e.reason() == StoreException.Reason.CORRUPT
                    ? StoreException.noNewestBackup(directory, entry + " is damaged")
                    : e;
        }
    }

    private static List<ArchivedBackup> newestFirst(Stream<ArchivedBackup> backups, Hash genesis) {
        return backups.filter(backup -> backup.genesis().equals(genesis)).sorted(ArchivedBackup.NEWEST_FIRST).toList();
    }

    private static List<Path> timestampedEntries(Path archive) {
        return entries(archive).stream()
                .filter(entry -> NAME.matcher(entry.getFileName().toString()).matches())
                .toList();
    }

    /** Lists a directory; empty for a file or an unreadable directory, such as a volume's {@code lost+found}. */
    private static List<Path> entries(Path directory) {
        if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (IOException e) {
            throw StoreException.ofFileError(directory, e);
        }
    }
}
