package io.timecoin.node.store.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.error.DiskProbe;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class DatabaseTest {
    private static final Bytes KEY = Bytes.utf8("key");

    @TempDir private Path directory;

    @Test
    void whatWasWrittenIsThereAfterOpeningAgain() {
        Path place = directory.resolve("database");
        try (Database database = Database.create(place)) {
            database.write(writes -> writes.put(Column.BLOCKS, KEY, Bytes.utf8("value")));
        }

        try (Database database = Database.open(place)) {
            assertThat(database.rows().get(Column.BLOCKS, KEY)).contains(Bytes.utf8("value"));
            assertThat(database.rows().get(Column.UTXOS, KEY)).isEmpty();
        }
    }

    @Test
    void ofSeveralKeysThoseAreReadThatAreThere() {
        try (Database database = Database.create(directory.resolve("database"))) {
            database.write(writes -> writes.put(Column.UTXOS, KEY, Bytes.utf8("value")));

            assertThat(database.rows().getAll(Column.UTXOS, List.of(Bytes.utf8("other"), KEY)))
                    .containsExactly(new Database.Row(KEY, Bytes.utf8("value")));
            assertThat(database.rows().getAll(Column.UTXOS, List.of())).isEmpty();
        }
    }

    @Test
    void openingNeverMakesANewDatabase() {
        assertThatThrownBy(() -> Database.open(directory.resolve("database")))
                .asInstanceOf(type(StoreException.class))
                .returns(StoreException.Reason.CORRUPT, StoreException::reason);
    }

    @Test
    void aSecondOpeningIsRefused() {
        Path place = directory.resolve("database");
        try (Database database = Database.create(place)) {
            assertThat(database.fileBytes()).isZero();

            assertThatThrownBy(() -> Database.open(place))
                    .hasMessageContaining("another process uses it")
                    .asInstanceOf(type(StoreException.class))
                    .returns(StoreException.Reason.IN_USE, StoreException::reason);
        }
    }

    @Test
    void aBatchThatFailsHalfwayLeavesNothing() {
        Path place = directory.resolve("database");
        try (Database database = Database.create(place)) {
            assertThatThrownBy(() ->
                            database.write(writes -> {
                                writes.put(Column.META, KEY, KEY);
                                throw new IllegalStateException("halfway");
                            }))
                    .hasMessage("halfway");

            assertThat(database.rows().get(Column.META, KEY)).isEmpty();
        }
    }

    @Test
    void aClosedDatabaseAnswersWithAFailureInsteadOfACrash() {
        Database database = Database.create(directory.resolve("database"));
        database.close();
        database.close();

        assertThatThrownBy(() -> database.rows().get(Column.META, KEY))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the store is closed");
    }

    @Test
    void questionsAboutOneMomentSeeNothingOfLaterWrites() {
        try (Database database = Database.create(directory.resolve("database"))) {
            database.write(writes -> writes.put(Column.UTXOS, KEY, Bytes.utf8("before")));

            Optional<Bytes> known =
                    database.withSnapshot(now -> {
                        database.write(writes -> {
                            writes.put(Column.UTXOS, KEY, Bytes.utf8("after"));
                            writes.put(Column.BLOCKS, KEY, KEY);
                        });
                        assertThat(now.getAll(Column.BLOCKS, List.of(KEY))).isEmpty();
                        assertThat(now.scan(Column.BLOCKS, Bytes.EMPTY, Bytes.EMPTY, 9)).isEmpty();
                        assertThat(now.scanBack(Column.BLOCKS, Bytes.EMPTY, KEY, 9)).isEmpty();
                        return now.get(Column.UTXOS, KEY);
                    });

            assertThat(known).contains(Bytes.utf8("before"));
            assertThat(database.rows().get(Column.UTXOS, KEY)).contains(Bytes.utf8("after"));
        }
    }

    /**
     * RocksDB reads the list of files first, so rows that are flushed from the log afterwards are in none of the listed
     * files.
     */
    @Test
    void whatTheWriterMovesToAFileWhileOthersOpenItIsNotMissed() {
        Path place = directory.resolve("database");
        try (Database writer = Database.create(place)) {
            writer.write(writes -> writes.put(Column.BLOCKS, KEY, KEY));

            assertThat(
                            Database.openForReading(
                                    place,
                                    (options, path, families, handles) -> {
                                        writer.flush();
                                        return RocksDB.openReadOnly(options, path, families, handles);
                                    }))
                    .isEmpty();

            try (Database reader = Database.openForReading(place).orElseThrow()) {
                assertThat(reader.rows().get(Column.BLOCKS, KEY)).contains(KEY);
            }
        }
    }

    /** RocksDB 11.1 to 11.5 delete the files that a reader does not know when it closes. */
    @Test
    void closingAReaderKeepsTheFilesThatTheWriterHasAddedSince() {
        Path place = directory.resolve("database");
        try (Database writer = Database.create(place)) {
            writer.write(writes -> writes.put(Column.UTXOS, KEY, KEY));
            writer.flush();
            try (Database _ = Database.openForReading(place).orElseThrow()) {
                writer.write(writes -> writes.put(Column.BLOCKS, KEY, KEY));
                writer.flush();
            }
        }

        try (Database reopened = Database.open(place)) {
            assertThat(reopened.rows().get(Column.BLOCKS, KEY)).contains(KEY);
        }
    }

    /** A rarely written column stays in an old log after the others have moved to newer ones. */
    @Test
    void aDatabaseWithoutOneOfItsOlderLogsIsRefused() throws IOException {
        Path place = directory.resolve("database");
        try (Database database = Database.create(place)) {
            database.write(writes -> writes.put(Column.CONSENSUS, KEY, KEY));
            for (int i = 0; i < 2; i++) {
                Bytes block = Bytes.of(new byte[StoreMemory.DEFAULT.scale() * (int) DatabaseOptions.WRITE_BUFFER]);
                Bytes height = StoreCodec.key(i);
                database.write(writes -> writes.put(Column.BLOCKS, height, block));
            }
        }
        List<Path> logs = logs(place);
        assertThat(logs).hasSizeGreaterThan(1);
        Files.delete(logs.getFirst());

        assertThatThrownBy(() -> Database.open(place))
                .asInstanceOf(type(StoreException.class))
                .returns(StoreException.Reason.CORRUPT, StoreException::reason);
    }

    private static List<Path> logs(Path place) throws IOException {
        try (Stream<Path> files = Files.list(place)) {
            return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
        }
    }

    @Test
    void aFullDiskIsSaidSo() {
        StoreException refused = refused(Status.SubCode.NoSpace, "full");

        assertThat(refused.reason()).isEqualTo(StoreException.Reason.NO_SPACE);
        assertThat(refused).hasMessageContaining("no space is left").hasMessageContaining("df -h");
    }

    /** The operating system's error messages depend on the locale. */
    @Test
    void whetherTheDiskOrTheStoreFailsIsFoundByTrying() throws IOException {
        assertThat(refused(Status.SubCode.None, "Ein-/Ausgabefehler").reason())
                .isEqualTo(StoreException.Reason.CORRUPT);

        assertThat(DiskProbe.of(directory.resolve("not/there"))).isEqualTo(DiskProbe.OK);
        assertThat(directory).isEmptyDirectory();
        assertThat(DiskProbe.hasRoom(Path.of("/dev/full"))).isFalse();
    }

    private StoreException refused(Status.SubCode code, String words) {
        return StoreException.ofDatabaseError(
                directory, new RocksDBException(words, new Status(Status.Code.IOError, code, words)));
    }
}
