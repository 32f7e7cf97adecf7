package io.timecoin.operator.controller.objectstore;

import io.timecoin.api.file.Fsync;
import io.timecoin.node.backup.BackupReport;
import io.timecoin.node.backup.DownloadLayout;
import io.timecoin.operator.controller.objectstore.StoredBackup.Finished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unfinished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unreadable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Downloads and checks a backup. It never falls back to an older one, which would silently lose blocks.
 *
 * @param isDescribed whether a copy without a log also gets the other files of the {@link DownloadLayout}
 */
record Download(ChainFolder folder, Path target, boolean isDescribed) {
    /**
     * Holds the files until all are checked, so that {@code time-node restore} never sees a part of them. A download
     * deletes it, so its name must be none that a user's folder has.
     */
    private static final String STAGING = ".time-operator-download";

    /** How many names a message lists; a termination message is cut to 2 KB. */
    private static final int MAX_LISTED = 8;

    /**
     * Downloads the named copy, or else the newest, with its log. Returns one line that reports the result.
     *
     * @param lastEntry where the log is to end, or {@link BackupReport#NO_ENTRY}
     */
    String run(Optional<String> name, Optional<String> lastEntry) throws IOException {
        Path database = target.resolve(Manifest.DATABASE);
        Path continuous = target.resolve(DownloadLayout.CONTINUOUS);
        for (Path result : List.of(database, continuous)) {
            if (Files.exists(result)) {
                throw new ObjectStoreException(result + " exists: download into an empty directory");
            }
        }
        LogDownload log = new LogDownload(new LogFolder(folder));
        Optional<LogDownload.End> named =
                lastEntry.filter(text -> !text.equals(BackupReport.NO_ENTRY)).map(LogDownload.End::parse);
        List<StoredBackup> stored = folder.backups();
        List<Finished> candidates =
                name.isEmpty() && named.isPresent() ? below(named.get(), stored, log) : candidates(stored, name);
        Optional<Finished> copy = candidates.stream().findFirst();
        if (copy.isPresent()) {
            copy.get()
                    .damage()
                    .ifPresent(damage -> {
                        throw damaged(copy.get(), damage);
                    });
            if (name.isEmpty() && named.isEmpty()) {
                requireNeverDropped(copy.get(), stored);
            }
        }
        Optional<LogDownload.End> end = lastEntry.isPresent() ? named : log.find(copy);
        if (copy.isEmpty() && (name.isPresent() || end.isEmpty())) {
            throw notFound(stored, name);
        }
        Path staging = target.resolve(STAGING);
        deleteTree(staging);
        Files.createDirectories(staging);
        if (copy.isPresent()) {
            downloadCopy(candidates, staging);
        } else {
            folder.bucket().download(folder.key(Manifest.GENESIS), staging.resolve(Manifest.GENESIS));
        }
        Files.writeString(staging.resolve(DownloadLayout.FOLDER), copy.map(Finished::name).orElse(""));
        String result =
                "%s: downloaded the backup up to height %s"
                        .formatted(
                                folder.url(copy.map(Finished::name).orElse("")), copy.map(Finished::height).orElse(0L));
        if (end.isPresent()) {
            log.run(end.get(), named.isPresent(), copy, staging);
            Fsync.rename(staging, continuous);
            return result + ", and the log up to " + end.get();
        }
        if (isDescribed) {
            for (String file : List.of(DownloadLayout.GENESIS, DownloadLayout.KEYS, DownloadLayout.FOLDER)) {
                if (Files.exists(staging.resolve(file))) {
                    Files.move(staging.resolve(file), target.resolve(file));
                }
            }
        }
        Fsync.rename(staging.resolve(Manifest.DATABASE), database);
        deleteTree(staging);
        return result;
    }

    /** Returns the entry at which a download from the named or newest copy would end now, as a last entry. */
    String findEnd(Optional<String> name) {
        return new LogDownload(new LogFolder(folder))
                .find(candidates(folder.backups(), name).stream().findFirst())
                .map(LogDownload.End::toString)
                .orElse(BackupReport.NO_ENTRY);
    }

    private void downloadCopy(List<Finished> candidates, Path staging) throws IOException {
        Finished chosen = candidates.getFirst();
        Files.createDirectories(staging.resolve(Manifest.DATABASE));
        for (Manifest.Entry file : folder.manifest(chosen.name()).files()) {
            folder.bucket().download(folder.key(chosen.name(), file.name()), staging.resolve(file.name()));
            if (!Manifest.Entry.of(staging, file.name()).equals(file)) {
                throw damaged(chosen, file.name() + " has the wrong SHA-256");
            }
            if (file.name().equals(Manifest.BLOCK_HASHES)) {
                requireOneBranch(candidates, staging);
            }
        }
        String keys = folder.key(chosen.name(), BackupKeysFile.NAME);
        if (folder.bucket().objects(keys).containsKey("")) {
            folder.bucket().download(keys, staging.resolve(BackupKeysFile.NAME));
        }
    }

    /** Returns the newest copy that a log continues. The owner has named the branch, so a dropped copy will do. */
    private static List<Finished> below(LogDownload.End end, List<StoredBackup> stored, LogDownload log) {
        return StoredBackup.finished(stored).stream()
                .filter(copy -> copy.damage().isEmpty() && copy.height() <= end.last().height())
                .filter(copy -> log.mayContinue(end.branch(), copy))
                .limit(1)
                .toList();
    }

    /** Returns the named backup, or else all that were not dropped, newest first. */
    private List<Finished> candidates(List<StoredBackup> stored, Optional<String> name) {
        List<Finished> candidates = new ArrayList<>();
        for (StoredBackup backup : stored) {
            if (name.isPresent() && !name.get().equals(backup.name())) {
                continue;
            }
            switch (backup) {
                case Unfinished _ -> {}
                case Unreadable unreadable -> {
                    if (name.isPresent() || !unreadable.dropped()) {
                        throw new ObjectStoreException(
                                "the manifest of %s %s: to restore another backup, name it as the folder. Found: %s"
                                        .formatted(folder.url(backup.name()), unreadable.problem(), describe(stored)));
                    }
                }
                case Finished finished -> {
                    if (name.isPresent() || !finished.dropped()) {
                        candidates.add(finished);
                    }
                }
            }
        }
        candidates.sort(Finished.NEWEST_FIRST);
        return candidates;
    }

    /** Under 1.2.0 two writers dropped each other's backups in turn, which left only the last one's branch. */
    private void requireNeverDropped(Finished chosen, List<StoredBackup> stored) {
        for (Finished other : StoredBackup.finished(stored)) {
            if (other.dropped() && folder.contains(chosen, other)) {
                throw new ObjectStoreException(
                        "%s in %s continues a branch that was dropped, as when two networks write to one prefix: name the one to restore as the folder. Found: %s"
                                .formatted(chosen.describe(), folder.url(""), describe(stored)));
            }
        }
    }

    private void requireOneBranch(List<Finished> candidates, Path staging) throws IOException {
        Finished chosen = candidates.getFirst();
        for (Finished other : candidates) {
            if (other.differsFrom(LocalBackup.blockHash(staging, other.height()))) {
                throw other.equals(chosen)
                        ? damaged(chosen, "its manifest names another block than " + Manifest.BLOCK_HASHES)
                        : new ObjectStoreException(
                                "%s and %s in %s are on different branches, as after a rewind or when two networks write to one prefix: name the one to restore as the folder"
                                        .formatted(describe(chosen), describe(other), folder.url("")));
            }
        }
    }

    private ObjectStoreException damaged(Finished backup, String damage) {
        return new ObjectStoreException(
                "the backup %s is damaged (%s): name another one as the folder"
                        .formatted(folder.url(backup.name()), damage));
    }

    private ObjectStoreException notFound(List<StoredBackup> stored, Optional<String> name) {
        return new ObjectStoreException(
                "%s has no complete backup%s: check the url, the folder and the genesis. Found for this chain: %s. Other chains: %s"
                        .formatted(
                                folder.url(""),
                                name.map(" named "::concat).orElse(""),
                                describe(stored),
                                list(folder.otherChains())));
    }

    private static String describe(List<StoredBackup> stored) {
        return list(stored.reversed().stream().map(Download::describe).toList());
    }

    private static String describe(StoredBackup backup) {
        return switch (backup) {
            case Unfinished _ -> backup.name() + " (no manifest)";
            case Unreadable _ -> backup.name() + " (unreadable)";
            case Finished finished -> finished.describe();
        };
    }

    static String list(List<String> names) {
        String more = names.size() > MAX_LISTED ? " and %s more".formatted(names.size() - MAX_LISTED) : "";
        return names.isEmpty() ? "none" : names.stream().limit(MAX_LISTED).collect(Collectors.joining(", ", "", more));
    }

    private static void deleteTree(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> walk = Files.walk(tree)) {
                for (Path entry : walk.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(entry);
                }
            }
        }
    }
}
