package io.timecoin.operator.controller.objectstore;

import io.timecoin.node.crypto.Hash;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a backup's folder in the store holds. */
sealed interface StoredBackup {
    String name();

    /** Returns the finished ones, newest first. */
    static List<Finished> finished(List<StoredBackup> backups) {
        return backups.stream()
                .filter(Finished.class::isInstance)
                .map(Finished.class::cast)
                .sorted(Finished.NEWEST_FIRST)
                .toList();
    }

    /**
     * No manifest: the upload is running or was interrupted, or a deletion was.
     *
     * @param lastWrite by the store's clock
     */
    record Unfinished(String name, Instant lastWrite) implements StoredBackup {}

    /** A manifest that is damaged or of a newer format, as {@code problem} says. */
    record Unreadable(String name, String problem, boolean dropped) implements StoredBackup {}

    /**
     * A finished upload.
     *
     * @param finished by the store's clock
     * @param dropped whether it has blocks that a rewind dropped
     * @param damage names an object that is missing or has the wrong size
     */
    record Finished(String name, long height, Hash head, Instant finished, boolean dropped, Optional<String> damage)
            implements StoredBackup {
        /** Orders by height, because the time in a name may come from a wrong clock. */
        static final Comparator<Finished> NEWEST_FIRST =
                Comparator.comparingLong(Finished::height).thenComparing(Finished::name).reversed();

        /** Orders by the store's clock, which all writers share. */
        static final Comparator<Finished> UPLOAD_ORDER =
                Comparator.comparing(Finished::finished).thenComparing(Finished::name);

        /** Names the backup in messages. */
        String describe() {
            return "%s (height %s%s)".formatted(name, height, dropped ? ", dropped" : "");
        }

        /** Whether another backup's hash at this one's height puts them on different branches. */
        boolean differsFrom(Hash other) {
            return !other.equals(Hash.ZERO) && !other.equals(head);
        }
    }
}
