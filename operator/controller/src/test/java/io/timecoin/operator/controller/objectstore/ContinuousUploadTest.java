package io.timecoin.operator.controller.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a continuous backup writes and deletes, and which log a restore takes after rewinds and rehearsals. */
class ContinuousUploadTest {
    private FakeBackups backups;
    private Network real;

    /** A mirror with its uploader. */
    private final class Network {
        final FakeMirror mirror;
        final LogUploader uploader;
        String keys = "real keys";

        Network(String chain) {
            InstantSource clock = () -> backups.store().advance(Duration.ZERO);
            mirror = new FakeMirror(backups.archive().genesis(), chain, clock);
            uploader = new LogUploader(mirror, backups.folder()::bucket, () -> Optional.of(Bytes.utf8(keys)), clock);
        }

        /** Adds blocks a minute later, and uploads them. */
        Network grow(String blocks) {
            backups.store().advance(Duration.ofMinutes(1));
            mirror.grow(blocks);
            boolean hasMore;
            do {
                hasMore = uploader.step();
            } while (hasMore);
            return this;
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) {
        backups = FakeBackups.in(directory, Duration.ZERO);
        backups.upload("0a", 2);
        real = new Network("0a").grow("bc");
    }

    private String restore() throws IOException {
        return DownloadedLog.of(backups).chain();
    }

    private List<String> entries() {
        return backups.store().keys().stream().filter(key -> key.endsWith(".log")).toList();
    }

    private String lastEntryOf(String branch) {
        return entries().stream()
                .map(key -> key.split("/log/", -1)[1])
                .filter(name -> name.startsWith(branch))
                .toList()
                .getLast();
    }

    @Test
    void anIdleChainCostsNoRequestAndABlockCostsOne() {
        List<String> requests = new ArrayList<>();
        real.mirror.pay();
        real.grow("");
        backups.store().observe(requests::add);

        real.grow("");
        assertThat(requests).isEmpty();
        assertThat(real.uploader.status().completeUntil()).contains(backups.store().advance(Duration.ZERO));

        real.grow("d");
        assertThat(requests).hasSize(2).allMatch(request -> request.matches("(PUT|DONE) .*\\.log"));
    }

    @Test
    void aStoreThatIsFullIsNamedAndStopsTheClock() {
        Optional<Instant> before = real.uploader.status().completeUntil();
        backups.store()
                .observe(_ -> {
                    throw FakeStore.refusal(507, "XMinioStorageFull");
                });

        real.grow("d");

        assertThat(real.uploader.status().completeUntil()).isEqualTo(before).isPresent();
        assertThat(real.uploader.status().problem()).contains("is full");
    }

    @Test
    void entriesBelowTheOldestCopyAreDeletedAndThatCopyKeepsItsLog() throws IOException {
        String first = entries().getFirst();
        backups.upload(real.grow("d".repeat(30)).mirror.chain(), 2);
        String older = real.mirror.chain();
        assertThat(entries()).contains(first);

        backups.upload(real.grow("e".repeat(30)).mirror.chain(), 2);
        real.grow("f");

        assertThat(entries()).doesNotContain(first);
        assertThat(DownloadedLog.of(backups, Optional.of(backups.nameOf(older)), Optional.empty()))
                .isEqualTo(new DownloadedLog(real.mirror.chain(), Set.of(), "real keys"));
    }

    @Test
    void aSecondLossBeforeTheNextCopyFollowsTheRewind() throws IOException {
        new Network("0abc").grow("Xy");
        assertThat(restore()).isEqualTo("0abcXy");

        new Network("0abcXy").grow("Z");
        assertThat(restore()).isEqualTo("0abcXyZ");
    }

    @Test
    void aRehearsalNeverSpoilsTheRealLogEvenIfItWritesLast() throws IOException {
        Network rehearsal = new Network("0abc");
        rehearsal.keys = "other keys";
        rehearsal.grow("X");
        real.grow("d");
        rehearsal.grow("yzzz");

        assertThat(DownloadedLog.of(backups)).isEqualTo(new DownloadedLog("0abcd", Set.of(), "real keys"));
        assertThat(backups.store().keys()).noneMatch(key -> key.endsWith("dropped"));
    }

    @Test
    void aRehearsalThatAwaitsItsRewindBlockLeavesTheRealKeysAlone() throws IOException {
        Network rehearsal = new Network("0abc");
        rehearsal.keys = "other keys";
        rehearsal.mirror.silence();

        rehearsal.grow("");

        assertThat(DownloadedLog.of(backups).keys()).isEqualTo("real keys");
    }

    @Test
    void aRewindThatGaveUpBlocksMustBeNamed() throws IOException {
        new Network("0ab").grow("X");

        assertThatThrownBy(this::restore).hasMessageContainingAll("rehearsal", lastEntryOf("0-"), lastEntryOf("3-"));
        assertThat(DownloadedLog.of(backups, Optional.empty(), Optional.of(lastEntryOf("3-"))).chain())
                .isEqualTo("0abX");
        assertThat(DownloadedLog.of(backups, Optional.empty(), Optional.of(lastEntryOf("0-"))).chain())
                .isEqualTo("0abc");
    }

    @Test
    void aFullCopyOfTheNewBranchSettlesIt() throws IOException {
        Network rewound = new Network("0ab").grow("X");
        backups.upload("0abX", 2);
        rewound.grow("y");

        assertThat(restore()).isEqualTo("0abXy");
    }

    @Test
    void aFullCopyOfARehearsalDoesNotHideTheRealLog() {
        new Network("0abc").grow("X");
        real.grow("d");
        backups.upload("0abcX", 2);

        assertThatThrownBy(this::restore).hasMessageContaining(lastEntryOf("0-"));
    }

    @Test
    void aLogThatBeganWhileTheLastCopyWasUploadedIsNotPassedOver() {
        new Network("0abc").grow("X");
        backups.upload("0abc", 2);

        assertThatThrownBy(this::restore).hasMessageContaining(lastEntryOf("4-"));
    }

    @Test
    void aCopyOfARehearsalLeavesTheRealLogWhole() {
        List<String> before = entries();

        backups.uploadNow(new Network("0abc").grow("X" + "y".repeat(30)).mirror.chain(), 1);

        assertThat(entries()).containsAll(before);
    }

    @Test
    void aChainBelowTheLogIsNotToldToDeleteIt() {
        assertThat(new Network("0ab").grow("").uploader.status().problem()).contains("ahead").doesNotContain("delete");
    }

    @Test
    void anEmptiedBucketIsFilledAgain() throws IOException {
        backups.store().keys().forEach(backups.folder().bucket()::delete);
        backups.store().advance(Duration.ofMinutes(10));

        real.grow("d");

        assertThat(DownloadedLog.of(backups)).isEqualTo(new DownloadedLog("0abcd", Set.of(), "real keys"));
    }

    @Test
    void twoRewindsFromOneBlockMustBeNamed() {
        Network first = new Network("0abc").grow("X");
        new Network("0abc").grow("Y");
        first.grow("z");

        assertThatThrownBy(this::restore).hasMessageContaining("name the end of the real log");
    }

    @Test
    void aRestoreEndsWhereItIsTold() throws IOException {
        String early = lastEntryOf("0-");
        real.keys = "later keys";
        backups.upload(real.grow("de").mirror.chain(), 2);
        real.grow("f");

        assertThat(DownloadedLog.of(backups, Optional.empty(), Optional.of(early)))
                .isEqualTo(new DownloadedLog("0abc", Set.of(), "real keys"));
        assertThat(new Download(backups.folder(), Path.of(""), false).findEnd(Optional.empty()))
                .isEqualTo(lastEntryOf("0-"));
        assertThat(DownloadedLog.of(backups, Optional.empty(), Optional.of("none")).chain()).isEqualTo("0abcde");
    }

    @Test
    void aDamagedLastEntryIsNamedAndTheUploadContinuesOnceItIsDeleted() throws IOException {
        real.grow("d");
        String damaged = entries().getLast();
        backups.folder().bucket().put(damaged, new byte[1]);

        Network restarted = new Network("0abcd").grow("e");
        assertThat(restarted.uploader.status().problem()).contains(damaged, "delete it");
        assertThat(restarted.uploader.status().completeUntil()).isEmpty();

        backups.folder().bucket().delete(damaged);
        restarted.grow("");
        assertThat(restore()).isEqualTo("0abcde");
    }

    @Test
    void aChainIsFoundByTheNameOfItsNetwork(@TempDir Path directory) throws IOException {
        Bucket bucket = backups.folder().bucket();
        Genesis other = TestArchive.of(directory, "other").genesis();
        bucket.put(other.hash().toHex() + "/genesis.json", other.toJson().getBytes(UTF_8));

        assertThat(DownloadCommand.chainOf("testnet", bucket)).isEqualTo(backups.folder().genesis());
        assertThatThrownBy(() -> DownloadCommand.chainOf("third", bucket))
                .hasMessageContainingAll("0 chains", other.hash().toHex());
    }
}
