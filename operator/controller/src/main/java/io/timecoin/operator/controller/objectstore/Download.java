package io.timecoin.operator.controller.objectstore;

import io.timecoin.api.file.Fsync;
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

/** Downloads and checks a backup. It never falls back to an older one, which would silently lose blocks. */
record Download(ChainFolder folder, Path target) {
    /**
     * Holds the files until all are checked, so that {@code time-node restore} never sees a part of them. A download
     * deletes it, so its name must be none that a user's folder has.
     */
    private static final String STAGING = ".time-operator-download";

    /** How many names a message lists; a termination message is cut to 2 KB. */
    private static final int MAX_LISTED = 8;

    /** Downloads the named backup, or else the newest, and returns one line that reports the result. */
    String run(Optional<String> name) throws IOException {
        Path database = target.resolve(Manifest.DATABASE);
        if (Files.exists(database)) {
            throw new ObjectStoreException(database + " exists: download into an empty directory");
        }
        List<StoredBackup> stored = folder.backups();
        List<Finished> candidates = candidates(stored, name);
        if (candidates.isEmpty()) {
            throw notFound(stored, name);
        }
        Finished chosen = candidates.getFirst();
        if (chosen.damage().isPresent()) {
            throw damaged(chosen, chosen.damage().get());
        }
        if (name.isEmpty()) {
            requireNeverDropped(chosen, stored);
        }
        Path staging = target.resolve(STAGING);
        deleteTree(staging);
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
        Fsync.rename(staging.resolve(Manifest.DATABASE), database);
        deleteTree(staging);
        return "%s: downloaded the backup up to height %s".formatted(folder.url(chosen.name()), chosen.height());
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

    private static String list(List<String> names) {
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
