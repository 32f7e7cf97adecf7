package io.timecoin.operator.controller.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.operator.platform.NodeError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Daily uploads to stores that differ from MinIO, and to a prefix with two writers. */
class UploadTest implements BucketContract {
    @TempDir private Path directory;
    private FakeBackups backups;

    @BeforeEach
    void createStore() {
        backups = FakeBackups.in(directory, Duration.ZERO);
    }

    @Override
    public Bucket openBucket() {
        return backups.store().bucket();
    }

    @Test
    void aFailedUploadIsDiscardedAlthoughDeletingItsMissingManifestIsRefused() {
        refuse("PUT .*/chain/blocks", "ServiceUnavailable");

        assertThatThrownBy(() -> backups.upload("a", 1)).hasMessageContaining("cannot write");

        assertThat(backups.store().keys()).containsExactly(backups.folder().key("genesis.json"));
    }

    @Test
    void anUploadWhoseLastResponseWasLostIsNotDiscarded() {
        refuse("DONE .*/manifest.json", "ServiceUnavailable");

        assertThatThrownBy(() -> backups.upload("a", 1)).hasMessageContaining("cannot write");

        assertThat(backups.stored()).containsExactly("a");
    }

    @Test
    void theGenesisIsWrittenOnlyIfItIsMissingOrCutShort() throws IOException {
        String genesis = backups.folder().key("genesis.json");
        openBucket().put(genesis, new byte[1]);
        List<String> requests = new ArrayList<>();
        backups.store().observe(requests::add);

        backups.upload("a", 1);
        backups.upload("ab", 1);

        assertThat(requests).containsOnlyOnce("PUT " + genesis);
    }

    @Test
    void theEncryptedKeysAreUploadedAndDeletedWithTheirBackup(@TempDir Path folder) throws IOException {
        Path archive = TestArchive.of(folder, "keys").write("a").directory();
        Path mounted = Files.writeString(folder.resolve("mounted"), "encrypted");
        BackupKeysFile.run(List.of(BackupKeysFile.COMMAND, archive.toString(), mounted.toString()));
        LocalBackup backup = LocalBackup.latest(archive);
        ChainFolder chain = new ChainFolder(openBucket(), backup.manifest().genesis());
        Upload upload = new Upload(chain, backup, Upload.ABANDONED_AFTER);

        upload.run(Instant.EPOCH, 1);
        upload.run(Instant.EPOCH.plusSeconds(1), 1);

        assertThat(chain.backups()).hasSize(1);
        String keys = chain.key(chain.backups().getFirst().name(), BackupKeysFile.NAME);
        assertThat(openBucket().read(keys, 0, 9)).asString().isEqualTo("encrypted");
        assertThat(new Download(chain, folder.resolve("restored"), false).run(Optional.empty(), Optional.empty()))
                .contains("downloaded");
    }

    @Test
    void aLockedBucketTakesEveryBackupAndRetentionWaitsForTheLock() throws IOException {
        backups = FakeBackups.in(directory, Duration.ofHours(36));
        backups.upload("a", 1);

        assertThat(backups.upload("ab", 1))
                .endsWith("deleted 0, marked 0 as dropped, kept 1 that the bucket still locks");
        assertThat(backups.restore(Optional.of(backups.nameOf("a")))).isEqualTo("a");
        assertThat(backups.upload("abc", 1)).contains("deleted 1", "kept 1");
        assertThat(backups.stored()).containsExactly("ab", "abc");
    }

    @Test
    void aDeletionThatIsNotPermittedIsNotMistakenForALock() {
        backups.upload("a", 1);
        refuse("DELETE .*", "AccessDenied");

        assertThatThrownBy(() -> backups.upload("ab", 1))
                .hasMessageContainingAll("uploaded", "retention failed", "s3:DeleteObject");
    }

    @Test
    void aRewindWhoseMarkingWasInterruptedIsNotTakenForTwoWriters() throws IOException {
        backups.upload("ab", 7);
        backups.upload("abc", 7);
        refuse("DONE .*/dropped", "ServiceUnavailable");
        assertThatThrownBy(() -> backups.upload("aX", 7)).hasMessageContaining("retention failed");
        backups.store().observe(_ -> {});

        assertThat(backups.upload("aXY", 7)).endsWith("marked 1 as dropped");
        assertThat(backups.restore()).isEqualTo("aXY");
    }

    @Test
    void twoWritersAreReportedToBothAndNothingIsDeletedOrRestoredWithoutAName() throws IOException {
        rehearseBesideTheRealChain();

        assertShared("abcd", "aXY");
        assertShared("aXYZ", "abcd");
        assertShared("abcde", "aXYZ");

        assertThat(backups.stored()).containsExactly("abc", "aXY", "abcd", "aXYZ", "abcde");
        assertThatThrownBy(backups::restore).hasMessageContaining("name the one to restore");
        assertThat(backups.restore(Optional.of(backups.nameOf("abcde")))).isEqualTo("abcde");
    }

    @Test
    void aChainThatDoesNotGrowIsNotDroppedAgain() {
        rehearseBesideTheRealChain();
        assertShared("abc", "aXY");

        assertThatThrownBy(() -> backups.upload("aXYZ", 1)).hasMessageContaining("two networks");

        assertThatThrownBy(backups::restore).hasMessageContaining("name the one to restore");
    }

    @Test
    void aMarkThatIsStillLockedIsReportedUntilABackupRemovesIt() throws IOException {
        backups = FakeBackups.in(directory, Duration.ofHours(36));
        rehearseBesideTheRealChain();
        backups.folder().markDropped(backups.nameOf("aXY"));

        assertThat(backups.upload("abcd", 7)).contains("a restore needs a folder");
        assertThatThrownBy(backups::restore).hasMessageContaining("name the one to restore");

        assertThat(backups.upload("abcde", 7)).endsWith("marked 0 as dropped");
        assertThat(backups.restore()).isEqualTo("abcde");
    }

    @Test
    void aLockedMarkOfADeletedBackupIsNotReported() throws IOException {
        backups = FakeBackups.in(directory, Duration.ofHours(36));
        rehearseBesideTheRealChain();
        backups.folder().markDropped(backups.nameOf("aXY"));

        assertThat(backups.upload("abcd", 1)).doesNotContain("a restore needs a folder");
        assertThat(backups.restore()).isEqualTo("abcd");
    }

    @Test
    void markingTheLastBackupOfTheRehearsalEndsTheReportUntilItUploadsAgain() throws IOException {
        rehearseBesideTheRealChain();
        assertShared("abcd", "aXY");
        assertShared("aXYZ", "abcd");

        backups.folder().markDropped(backups.nameOf("aXYZ"));
        backups.upload("abcde", 3);

        assertThat(backups.stored()).containsExactly("abc", "abcd", "aXYZ", "abcde");
        assertThat(backups.restore()).isEqualTo("abcde");
        assertShared("aXYZW", "abcde");
    }

    @Test
    void deletingTheBackupsOfTheRehearsalEndsTheReportAndALaterRewindWorks() throws IOException {
        rehearseBesideTheRealChain();
        assertShared("abcd", "aXY");

        backups.folder().delete(backups.nameOf("aXY"));
        backups.upload("abcde", 7);
        backups.upload("abM", 7);

        assertThat(backups.restore()).isEqualTo("abM");
    }

    @Test
    void aRestoreAsksForANameWhereTwoWritersOfTheLastReleaseDroppedEachOther() throws IOException {
        rehearseBesideTheRealChain();
        assertShared("abcd", "aXY");
        backups.folder().markDropped(backups.nameOf("aXY"));

        assertThatThrownBy(backups::restore)
                .hasMessageContainingAll("continues a branch that was dropped", "name the one");
    }

    @Test
    void theRealChainReportsARehearsalThatWroteLastUnderTheLastRelease() throws IOException {
        rehearseBesideTheRealChain();
        assertShared("abcd", "aXY");
        assertShared("aXYZ", "abcd");
        backups.folder().markDropped(backups.nameOf("aXY"));
        backups.folder().markDropped(backups.nameOf("abcd"));

        assertShared("abcde", "aXYZ");

        assertThatThrownBy(backups::restore).hasMessageContaining("name the one to restore");
    }

    @Test
    void concurrentUploadsOfTwoBranchesDoNotDropEachOther() throws IOException {
        backups.upload("a", 7);
        backups.store()
                .observe(request -> {
                    if (request.matches("LIST \\w+/")) {
                        backups.store().observe(_ -> {});
                        backups.uploadNow("aX", 7);
                    }
                });

        assertShared("ab", "aX");

        assertThat(backups.restore()).isEqualTo("aX");
    }

    /** Up to here, the rehearsal looks like a rewind. */
    private void rehearseBesideTheRealChain() {
        backups.upload("abc", 1);
        backups.upload("aXY", 1);
    }

    private void assertShared(String blocks, String secondWriter) {
        assertThatThrownBy(() -> backups.upload(blocks, 1))
                .hasMessageContainingAll("two networks", backups.nameOf(secondWriter))
                .satisfies(e -> {
                    String message = String.valueOf(e.getMessage());
                    assertThat(NodeError.lastIn(message)).hasValue(message);
                })
                .isInstanceOfSatisfying(
                        ObjectStoreException.class,
                        e -> assertThat(e.exitCode()).isEqualTo(ObjectStoreException.SHARED_PREFIX));
    }

    private void refuse(String requests, String code) {
        backups.store()
                .observe(request -> {
                    if (request.matches(requests)) {
                        throw FakeStore.refusal(code.equals("AccessDenied") ? 403 : 503, code);
                    }
                });
    }
}
