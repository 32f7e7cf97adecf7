package io.timecoin.node.store.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.TestChain;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ArchiveTest {
    @TempDir private Path directory;
    private final TestChain chain = new TestChain();

    @BeforeEach
    void writeChain() {
        try (ChainStore store = ChainStore.open(directory.resolve("data"), chain.identity())) {
            chain.write(store, 3, TestChain.record(4));
        }
    }

    private void grow(Write.Commit block) {
        try (ChainStore store = ChainStore.open(directory.resolve("data"), chain.identity())) {
            store.write(List.of(block));
        }
    }

    /** Replaces the data with a fork that diverges at height 2. */
    private void rewind() throws IOException {
        Files.move(directory.resolve("data"), directory.resolve("before"));
        TestChain branch = new TestChain();
        try (ChainStore store = ChainStore.open(directory.resolve("data"), branch.identity())) {
            branch.write(store, 2, TestChain.record(3));
            store.write(List.of(branch.nextSettling()));
        }
    }

    private Path add(String archive, int day) {
        return new Archive(directory.resolve(archive))
                .add(
                        directory.resolve("data"),
                        chain.proof(),
                        Instant.EPOCH.plus(Duration.ofDays(day)),
                        2,
                        ProgressListener.NONE)
                .directory();
    }

    @Test
    void theOldestBackupsGoAndNothingElse() throws IOException {
        Path first = add("archive", 1);
        Path notes = Files.writeString(first.resolveSibling("notes"), "of a person");
        Path second = add("archive", 2);
        Path third = add("archive", 3);

        assertThat(first).doesNotExist();
        assertThat(List.of(notes, second, third)).allMatch(Files::exists);
        assertThat(third).hasFileName("1970-01-04T000000Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unfinished/thesis.txt", "unfinished/lock", "unfinished", "latest", "latest.new", "lock"})
    void aUsersFileWithANameThatTheArchiveNeedsIsKept(String name) throws IOException {
        Path own = writeFileOfUser("archive/" + name);

        assertThatThrownBy(() -> add("archive", 1))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("did not write");

        assertThat(own).hasContent("the only copy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chain.new/thesis.txt", "verified", "unproven", "lock"})
    void aSingleBackupKeepsAUsersFilesToo(String name) throws IOException {
        Path own = writeFileOfUser("documents/" + name);

        assertThatThrownBy(() ->
                        Backup.create(
                                directory.resolve("data"),
                                directory.resolve("documents"),
                                chain.proof(),
                                ProgressListener.NONE))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("did not write");

        assertThat(own).hasContent("the only copy");
    }

    private Path writeFileOfUser(String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "the only copy");
    }

    @Test
    void whatAnInterruptedRunLeftIsDeleted() throws IOException {
        Path left = Files.move(add("archive", 1), directory.resolve("archive/unfinished"));

        assertThat(add("archive", 2)).exists();
        assertThat(left).doesNotExist();
    }

    @Test
    void plainFilesDescribeTheLatestBackup() throws IOException {
        add("archive", 9_000);
        Hash previous = chain.head().hash();
        grow(chain.next());

        Path made = add("archive", 1);

        assertThat(directory.resolve("archive/latest")).hasContent("1970-01-02T000000Z");
        assertThat(made.resolve("genesis.json")).hasContent(chain.genesis().toJson());
        assertThat(Files.readAllBytes(made.resolve("block-hashes")))
                .hasSize(Math.toIntExact((chain.head().height() + 1) * Hash.LENGTH))
                .endsWith(previous.bytes().concat(chain.head().hash().bytes()).toArray());
    }

    @Test
    void aClockThatWasAheadDecidesNeitherTheNewestNorWhatIsDeleted() {
        Path ofTheFuture = add("archive", 9_000);
        grow(chain.next());
        Path second = add("archive", 1);
        assertThat(Archive.findBackup(directory, chain.genesis().hash())).isEqualTo(second);
        grow(chain.next());

        Path third = add("archive", 1);

        assertThat(ofTheFuture).doesNotExist();
        assertThat(second).exists();
        assertThat(Archive.findBackup(directory, chain.genesis().hash())).isEqualTo(third);
    }

    @Test
    void backupsOfADroppedBranchAreKeptApartAndNeverChosen() throws IOException {
        add("archive", 1);
        grow(chain.next());
        Path highest = add("archive", 2);
        rewind();

        Path current = add("archive", 3);

        Path dropped = directory.resolve("archive/dropped");
        assertThat(dropped.toFile().list()).hasSize(2);
        assertThat(Archive.findBackup(directory, chain.genesis().hash())).isEqualTo(current);
        assertThat(Archive.findBackup(directory.resolve("archive"), chain.genesis().hash())).isEqualTo(current);
        add("archive", 4);
        add("archive", 5);
        assertThat(dropped.toFile().list()).containsExactly(highest.getFileName().toString());
    }

    @Test
    void aRestoreDoesNotGuessBetweenTwoBranches() throws IOException {
        add("a", 1);
        rewind();
        add("b", 2);

        assertThatThrownBy(() -> Archive.findBackup(directory, chain.genesis().hash()))
                .hasMessageContaining("on different branches");
    }

    @Test
    void aDamagedBackupStopsNoNewOneAndIsNotPassedOverByARestore() throws IOException {
        Path damaged = add("archive", 1);
        Files.writeString(damaged.resolve("chain/CURRENT"), "torn");

        assertThat(add("archive", 2)).exists();

        assertThatThrownBy(() -> Archive.findBackup(directory, chain.genesis().hash()))
                .hasMessageContaining(damaged + " is damaged");
    }

    @Test
    void aBackupThatFailsCostsNoOlderOne() throws IOException {
        List<Path> made = List.of(add("archive", 1), add("archive", 2));
        Files.move(directory.resolve("data"), directory.resolve("lost"));

        assertThatThrownBy(() -> add("archive", 3)).isInstanceOf(StoreException.class);

        assertThat(made).allMatch(Files::exists);
    }

    @Test
    void aDirectoryStandsForItsNewestBackupOfTheChain() {
        Path newest = add("a", 2);
        Path older = add("b", 1);
        Hash genesis = chain.genesis().hash();

        assertThat(Archive.findBackup(directory, genesis)).isEqualTo(newest);
        assertThat(Archive.findBackup(directory.resolve("b"), genesis)).isEqualTo(older);
        assertThat(Archive.findBackup(older, genesis)).isEqualTo(older);
        assertThatThrownBy(() -> Archive.findBackup(directory, chain.head().hash()))
                .hasMessageContaining("no backup of the chain");
    }
}
