package io.timecoin.operator.controller.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Hash;
import io.timecoin.operator.controller.objectstore.StoredBackup.Finished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unfinished;
import io.timecoin.operator.controller.objectstore.StoredBackup.Unreadable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A backup's name has one letter for each of its blocks, and a digit if names must differ. */
class BackupRetentionTest {
    private static final Instant NOW = Instant.parse("2026-11-01T03:00:00Z");

    @Test
    void theLowestBackupsBeyondKeepAreDeleted() {
        assertThat(plan("abcd", 2, backup("ab"), backup("abc"), backup("a")))
                .isEqualTo(new BackupRetention(List.of(), List.of(), List.of("ab", "a")));
    }

    @Test
    void aHigherBackupOfTheSameBranchIsNeverDeleted() {
        assertThat(plan("ab", 1, backup("abcd"), backup("abc"), backup("a")))
                .isEqualTo(new BackupRetention(List.of(), List.of(), List.of("a")));
    }

    @Test
    void concurrentUploadsOfOneHeightDoNotDeleteEachOther() {
        assertThat(plan("ab1", 1, backup("ab2")).delete()).isEmpty();
        assertThat(plan("ab2", 1, backup("ab1")).delete()).containsExactly("ab1");
    }

    @Test
    void damagedBackupsNeitherCountNorAreDeleted() {
        BackupRetention retention =
                plan("abcd", 2, damaged("abc"), backup("ab"), damaged("a"), new Unreadable("u", "is damaged", false));

        assertThat(retention).isEqualTo(new BackupRetention(List.of(), List.of(), List.of()));
    }

    @Test
    void aRewindDropsTheHigherAndLowerBackupsOfTheOldBranch() {
        assertThat(plan("aXY", 7, backup("a"), backup("ab"), backup("abcd"), damaged("abc")))
                .isEqualTo(new BackupRetention(List.of("abcd", "abc", "ab"), List.of(), List.of()));
    }

    @Test
    void theHighestBackupOfEachDroppedBranchStays() {
        assertThat(plan("aXYZW", 1, dropped("ab"), dropped("abcd"), dropped("aMN"), dropped("aM")))
                .isEqualTo(new BackupRetention(List.of(), List.of(), List.of("ab", "aM")));
    }

    @Test
    void aDroppedBackupThatTheNewOneContinuesCountsAgain() {
        assertThat(plan("abcd", 2, dropped("abc"), dropped("ab"), dropped("aX")))
                .isEqualTo(new BackupRetention(List.of(), List.of("abc", "ab"), List.of("ab")));
    }

    @Test
    void onlyAnUploadThatWasIdleForADayIsAbandoned() {
        Instant limit = NOW.minus(Upload.ABANDONED_AFTER);

        BackupRetention retention =
                plan(
                        "a",
                        1,
                        new Unfinished("idle", limit.minusSeconds(1)),
                        new Unfinished("slow", limit),
                        new Unfinished("later", NOW.plusSeconds(1)));

        assertThat(retention.delete()).containsExactly("idle");
    }

    private static BackupRetention plan(String made, int keep, StoredBackup... others) {
        return BackupRetention.plan(
                backup(made),
                List.of(others),
                keep,
                Upload.ABANDONED_AFTER,
                (backup, height) -> hash(backup.name().substring(0, (int) height + 1)));
    }

    private static Hash hash(String blocks) {
        return Hash.fromHex("%064x".formatted(blocks.hashCode()));
    }

    private static String blocks(String name) {
        return name.replaceAll("\\d", "");
    }

    private static Finished backup(String name) {
        return finished(name, false, Optional.empty());
    }

    private static Finished dropped(String name) {
        return finished(name, true, Optional.empty());
    }

    private static Finished damaged(String name) {
        return finished(name, false, Optional.of("chain/CURRENT is missing"));
    }

    private static Finished finished(String name, boolean dropped, Optional<String> damage) {
        return new Finished(name, blocks(name).length() - 1L, hash(blocks(name)), NOW, dropped, damage);
    }
}
