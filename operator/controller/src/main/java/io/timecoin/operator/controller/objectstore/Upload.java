package io.timecoin.operator.controller.objectstore;

import io.timecoin.operator.controller.objectstore.StoredBackup.Finished;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Uploads a backup, then applies the {@link BackupRetention}.
 *
 * @param abandonedAfter how long after its last write an upload without a manifest is deleted
 */
record Upload(ChainFolder folder, LocalBackup backup, Duration abandonedAfter) {
    /** Longer than a backup Job may run, so that a concurrent upload is never deleted. */
    static final Duration ABANDONED_AFTER = Duration.ofHours(24);

    /** Returns one line that reports the result. */
    String run(Instant now, int keep) throws IOException {
        // Fails before the transfer if listing is not allowed.
        folder.bucket().folders(folder.key(""));
        folder.bucket()
                .put(folder.key(Manifest.GENESIS), backup.directory().resolve(Manifest.GENESIS));
        String name = ChainFolder.newName(now);
        Finished made;
        try {
            made = write(name);
        } catch (IOException | RuntimeException e) {
            discard(name, e);
            throw e;
        }
        String result =
                "%s: uploaded the backup up to height %s"
                        .formatted(folder.url(name), made.height());
        try {
            BackupRetention retention = retain(made, keep);
            return "%s; deleted %s, marked %s as dropped"
                    .formatted(result, retention.delete().size(), retention.drop().size());
        } catch (ObjectStoreException e) {
            throw new ObjectStoreException(
                    "%s, but retention failed: %s".formatted(result, e.getMessage()), e);
        }
    }

    private Finished write(String name) throws IOException {
        for (Manifest.Entry file : backup.manifest().files()) {
            folder.bucket()
                    .put(folder.key(name, file.name()), backup.directory().resolve(file.name()));
        }
        folder.bucket().put(folder.key(name, ChainFolder.MANIFEST), backup.manifest().toJson());
        if (folder.inspect(name).orElse(null) instanceof Finished made && made.damage().isEmpty()) {
            return made;
        }
        throw new ObjectStoreException(
                "the store does not list all objects of %s after their upload: check what else deletes objects there"
                        .formatted(folder.url(name)));
    }

    /** Frees the space of a failed upload; otherwise retries would keep a full store full. */
    private void discard(String name, Exception failure) {
        try {
            folder.delete(name);
        } catch (ObjectStoreException e) {
            // A later upload deletes what is left.
            failure.addSuppressed(e);
        }
    }

    private BackupRetention retain(Finished made, int keep) throws IOException {
        List<StoredBackup> others =
                folder.backups().stream()
                        .filter(other -> !other.name().equals(made.name()))
                        .toList();
        BackupRetention retention =
                BackupRetention.plan(
                        made,
                        others,
                        keep,
                        abandonedAfter,
                        (higher, lower) ->
                                lower.differsFrom(folder.blockHash(higher, lower.height())));
        for (String name : retention.drop()) {
            folder.markDropped(name);
        }
        retention.delete().forEach(folder::delete);
        return retention;
    }
}
