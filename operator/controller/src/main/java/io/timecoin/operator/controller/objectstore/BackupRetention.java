package io.timecoin.operator.controller.objectstore;

import io.timecoin.operator.controller.objectstore.StoredBackup.Finished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unfinished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unreadable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * What a successful upload does to the chain's other backups (backups.md, Rewind a chain). A backup is deleted only if
 * a higher one has all its blocks, and never if it is damaged.
 *
 * @param drop the backups to mark as dropped
 * @param delete the backups and abandoned uploads to delete
 */
record BackupRetention(List<String> drop, List<String> delete) {
    /**
     * Decides from the state of the store.
     *
     * @param keep how many backups to retain, including the new one
     * @param conflict whether two backups, the higher one first, are on different branches
     */
    static BackupRetention plan(
            Finished made,
            List<StoredBackup> others,
            int keep,
            Duration abandonedAfter,
            BiPredicate<Finished, Finished> conflict) {
        List<String> drop = new ArrayList<>();
        List<String> delete = new ArrayList<>();
        List<Finished> current = new ArrayList<>(List.of(made));
        List<Finished> dropped = new ArrayList<>();
        for (StoredBackup other : others) {
            switch (other) {
                case Unfinished upload -> {
                    if (upload.lastWrite().plus(abandonedAfter).isBefore(made.finished())) {
                        delete.add(upload.name());
                    }
                }
                case Unreadable _ -> {}
                case Finished backup -> {
                    boolean newlyDropped = !backup.dropped() && contradicts(made, backup, conflict);
                    if (newlyDropped) {
                        drop.add(backup.name());
                    }
                    if (backup.damage().isEmpty()) {
                        (backup.dropped() || newlyDropped ? dropped : current).add(backup);
                    }
                }
            }
        }
        current.sort(Finished.NEWEST_FIRST);
        // Only backups below the new one, so that concurrent uploads never delete each other.
        current.stream()
                .skip(Math.max(keep, current.indexOf(made) + 1))
                .map(Finished::name)
                .forEach(delete::add);
        dropped.sort(Finished.NEWEST_FIRST);
        int room = Math.max(keep - current.size(), 0) + 1;
        for (int index = room; index < dropped.size(); index++) {
            Finished backup = dropped.get(index);
            if (dropped.subList(0, index).stream()
                    .anyMatch(higher -> !conflict.test(higher, backup))) {
                delete.add(backup.name());
            }
        }
        return new BackupRetention(List.copyOf(drop), List.copyOf(delete));
    }

    /** The block hashes of a damaged backup may be missing, so a higher one is left for its owner to judge. */
    private static boolean contradicts(
            Finished made, Finished other, BiPredicate<Finished, Finished> conflict) {
        return other.height() <= made.height()
                ? conflict.test(made, other)
                : other.damage().isEmpty() && conflict.test(other, made);
    }
}
