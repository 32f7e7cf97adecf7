package io.timecoin.operator.controller.objectstore;

import io.timecoin.operator.controller.objectstore.StoredBackup.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Uploads a backup, then applies the {@link BackupRetention} unless there is a {@link SecondWriter}.
 *
 * @param abandonedAfter how long after its last write an upload without a manifest is deleted
 */
record Upload(ChainFolder folder, LocalBackup backup, Duration abandonedAfter) {
    /** Longer than a backup Job may run, so that a concurrent upload is never deleted. */
    static final Duration ABANDONED_AFTER = Duration.ofHours(24);

    /** Returns one line that reports the result. */
    String run(Instant now, int keep) throws IOException {
        Path genesis = backup.directory().resolve(Manifest.GENESIS);
        // Also fails before the transfer if listing is not allowed.
        if (!folder.bucket().has(folder.key(Manifest.GENESIS), Files.size(genesis))) {
            folder.bucket().put(folder.key(Manifest.GENESIS), genesis);
        }
        String name = ChainFolder.newName(now);
        Finished made;
        try {
            made = write(name);
        } catch (IOException | RuntimeException e) {
            discard(name, e);
            throw e;
        }
        String uploaded = ": uploaded the backup up to height " + made.height();
        try {
            return folder.url(name) + uploaded + "; " + retain(made, keep);
        } catch (ObjectStoreException e) {
            // Without the URL, which would push the cause out of a condition's message.
            throw e.withPrefix(name + uploaded + ", but retention failed: ");
        }
    }

    private Finished write(String name) throws IOException {
        for (Manifest.Entry file : backup.manifest().files()) {
            folder.bucket().put(folder.key(name, file.name()), backup.directory().resolve(file.name()));
        }
        Path keys = backup.directory().resolve(BackupKeysFile.NAME);
        if (Files.exists(keys)) {
            folder.bucket().put(folder.key(name, BackupKeysFile.NAME), keys);
        }
        folder.bucket().put(folder.key(name, ChainFolder.MANIFEST), backup.manifest().toJson());
        return complete(name)
                .orElseThrow(() ->
                        new ObjectStoreException(
                                "the store does not list all objects of %s after their upload: check what else deletes objects there"
                                        .formatted(folder.url(name))));
    }

    private Optional<Finished> complete(String name) {
        return folder.inspect(name).orElse(null) instanceof Finished made && made.damage().isEmpty()
                ? Optional.of(made)
                : Optional.empty();
    }

    /**
     * Frees the space of a failed upload; otherwise retries would keep a full store full. A complete one stays, because
     * a concurrent upload may have deleted older backups in its favour.
     */
    private void discard(String name, Exception failure) {
        try {
            if (complete(name).isEmpty()) {
                folder.delete(name);
            }
        } catch (ObjectStoreException e) {
            // A later upload deletes what is left.
            failure.addSuppressed(e);
        }
    }

    /** Returns what it did. */
    private String retain(Finished made, int keep) throws IOException {
        List<StoredBackup> others =
                folder.backups().stream().filter(other -> !other.name().equals(made.name())).toList();
        Optional<Finished> secondWriter = SecondWriter.find(made, others, folder);
        if (secondWriter.isPresent()) {
            throw new ObjectStoreException(
                    "two networks write to this prefix, and the other's last backup is %s. Nothing is deleted and a restore needs a folder, until you follow \"Two networks on one prefix\" in docs/backups.md"
                            .formatted(secondWriter.get().describe()),
                    ObjectStoreException.SHARED_PREFIX);
        }
        BackupRetention retention = BackupRetention.plan(made, others, keep, abandonedAfter, folder);
        return apply(retention) + trimLogs(made);
    }

    /** Lists the copies again, because a lock may have kept one that the retention wanted to delete. */
    private String trimLogs(Finished made) {
        LogFolder logs = new LogFolder(folder);
        if (logs.branches().isEmpty()) {
            return "";
        }
        long oldest =
                StoredBackup.finished(folder.backups()).stream()
                        .filter(copy -> !copy.dropped() && copy.damage().isEmpty())
                        .mapToLong(Finished::height)
                        .reduce(made.height(), Math::min);
        int deleted = logs.deleteBelow(oldest, made);
        return "; deleted %d objects of the log".formatted(deleted);
    }

    /** A later upload deletes what a lock still protects. */
    private String apply(BackupRetention retention) throws IOException {
        for (String name : retention.drop()) {
            folder.markDropped(name);
        }
        List<String> stillMarked = new ArrayList<>();
        for (String name : retention.undrop()) {
            if (!folder.unmarkDropped(name)) {
                stillMarked.add(name);
            }
        }
        int locked = 0;
        for (String name : retention.delete()) {
            if (!folder.delete(name)) {
                locked++;
            }
        }
        boolean needsName =
                stillMarked.stream()
                        .flatMap(name -> folder.inspect(name).stream())
                        .anyMatch(Finished.class::isInstance);
        return "deleted %s, marked %s as dropped%s%s"
                .formatted(
                        retention.delete().size() - locked,
                        retention.drop().size(),
                        locked == 0 ? "" : ", kept %s that the bucket still locks".formatted(locked),
                        needsName
                                ? "; the bucket still locks a dropped mark on this branch, so a restore needs a folder until a later backup removes it"
                                : "");
    }
}
