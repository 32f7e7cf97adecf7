package io.timecoin.operator.controller.objectstore;

import io.timecoin.operator.controller.objectstore.StoredBackup.Finished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unfinished;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What a successful upload does to the chain's other backups (backup-reference.md). A backup is deleted only if a
 * higher one has all its blocks, and never if it is damaged.
 *
 * @param drop the backups to mark as dropped, highest first: in another order, an interruption would leave a dropped
 *     branch that seems to have grown
 * @param undrop the dropped backups whose branch the new one continues
 * @param delete the backups and abandoned uploads to delete
 */
record BackupRetention(List<String> drop, List<String> undrop, List<String> delete) {
    /**
     * Decides from the state of a store without a {@link SecondWriter}.
     *
     * @param keep how many backups to retain, including the new one
     */
    static BackupRetention plan(
            Finished made, List<StoredBackup> others, int keep, Duration abandonedAfter, Branches branches) {
        List<String> drop = new ArrayList<>();
        List<String> undrop = new ArrayList<>();
        List<String> delete = new ArrayList<>();
        List<Finished> current = new ArrayList<>(List.of(made));
        List<Finished> dropped = new ArrayList<>();
        for (StoredBackup other : others) {
            if (other instanceof Unfinished upload
                    && upload.lastWrite().plus(abandonedAfter).isBefore(made.finished())) {
                delete.add(upload.name());
            }
        }
        for (Finished backup : StoredBackup.finished(others)) {
            boolean isDropped = backup.dropped() ? !branches.contains(made, backup) : branches.conflict(made, backup);
            if (isDropped != backup.dropped()) {
                (isDropped ? drop : undrop).add(backup.name());
            }
            if (backup.damage().isEmpty()) {
                (isDropped ? dropped : current).add(backup);
            }
        }
        current.sort(Finished.NEWEST_FIRST);
        // Only backups below the new one, so that concurrent uploads never delete each other.
        current.stream().skip(Math.max(keep, current.indexOf(made) + 1)).map(Finished::name).forEach(delete::add);
        int room = Math.max(keep - current.size(), 0) + 1;
        for (int index = room; index < dropped.size(); index++) {
            Finished backup = dropped.get(index);
            if (dropped.subList(0, index).stream().anyMatch(higher -> !branches.conflict(higher, backup))) {
                delete.add(backup.name());
            }
        }
        return new BackupRetention(List.copyOf(drop), List.copyOf(undrop), List.copyOf(delete));
    }
}
