package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.backup.Backup;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.error.StoreException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Stored data across node upgrades and downgrades. */
class StorageFormatsTest {
    private static final Bytes NOTE = Bytes.utf8("note");

    /** Simulates a later version, whose migrations to formats 2 and 3 each write a note. */
    private static final StorageFormats LATER =
            new StorageFormats(
                    1,
                    List.of(
                            (from, writes) -> writes.put(Column.META, NOTE, Bytes.utf8("second")),
                            (from, writes) ->
                                    writes.put(
                                            Column.META,
                                            NOTE,
                                            from.rows()
                                                    .get(Column.META, NOTE)
                                                    .orElseThrow()
                                                    .concat(Bytes.utf8(" and third")))));

    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    private void withOneBlock() {
        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            store.write(List.of(chain.next()));
        }
    }

    private int format() {
        return StoreSummary.read(directory).format();
    }

    @Test
    void aNewVersionLeavesTheFormatAsItIsUntilItsRolloutIsFinal() {
        withOneBlock();

        ChainStore.open(directory, chain.identity(), LATER).close();

        assertThat(format()).isEqualTo(1);
        try (ChainStore before = ChainStore.open(directory, chain.identity())) {
            assertThat(before.verify()).as("the version before came back").isEqualTo(1);
        }
    }

    @Test
    void finalizingMovesOnStepByStep() {
        withOneBlock();
        try (ChainStore store = ChainStore.open(directory, chain.identity(), LATER)) {
            store.finalizeVersion("1.1.0");
        }

        assertThat(format()).isEqualTo(3);
        try (Database database = StoreFiles.openForReading(directory)) {
            assertThat(database.rows().get(Column.META, NOTE)).contains(Bytes.utf8("second and third"));
        }
    }

    @Test
    void aDowngradeIsRefusedAndTheVersionToRunIsNamed() {
        withOneBlock();
        try (ChainStore store = ChainStore.open(directory, chain.identity(), LATER)) {
            store.finalizeVersion("1.1.0");
        }

        assertThatThrownBy(() -> ChainStore.open(directory, chain.identity()))
                .hasMessageContaining("format 3 and this version reads up to 2")
                .hasMessageContaining("Run version 1.1.0 or a later one")
                .asInstanceOf(type(StoreException.class))
                .returns(StoreException.Reason.NEWER_FORMAT, StoreException::reason);
    }

    @Test
    void dataThatAreTooOldAreRefused() {
        withOneBlock();
        StorageFormats muchLater = new StorageFormats(2, List.of());

        assertThatThrownBy(() -> ChainStore.open(directory, chain.identity(), muchLater))
                .hasMessageContaining("time-node resync")
                .asInstanceOf(type(StoreException.class))
                .returns(StoreException.Reason.OLDER_FORMAT, StoreException::reason);
    }

    @Test
    void aStepThatFailsLeavesTheFormatBefore() {
        withOneBlock();
        StorageFormats failing =
                new StorageFormats(
                        1,
                        List.of((from, writes) -> {
                            writes.put(Column.META, NOTE, Bytes.utf8("half"));
                            throw new IllegalStateException("the process dies");
                        }));
        try (ChainStore store = ChainStore.open(directory, chain.identity(), failing)) {
            assertThatThrownBy(() -> store.finalizeVersion("1.1.0")).hasMessage("the process dies");
            assertThat(store.finalVersion()).isEmpty();
        }

        assertThat(format()).isEqualTo(1);
        try (Database database = StoreFiles.openForReading(directory)) {
            assertThat(database.rows().get(Column.META, NOTE)).isEmpty();
        }
    }

    @Test
    void aColumnOfALaterVersionStaysWhenTheVersionBeforeComesBack() throws RocksDBException {
        withOneBlock();
        openRaw(List.of("later")).close();

        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            store.write(List.of(chain.next()));
            assertThat(store.verify()).isEqualTo(2);
        }
        Backup.create(directory, directory.resolve("backup"), chain.proof(), ProgressListener.NONE);

        assertThat(StoreSummary.read(directory).fileBytes()).containsKey("later");
        assertThat(StoreSummary.read(directory.resolve("backup")).fileBytes()).containsKey("later");
    }

    @Test
    void aColumnThatTheDataLackIsAdded() throws RocksDBException {
        withOneBlock();
        dropUtxos();

        ChainStore.open(directory, chain.identity()).close();

        assertThat(StoreSummary.read(directory).fileBytes()).containsKey("utxos");
    }

    private void dropUtxos() throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (DBOptions options = new DBOptions();
                RocksDB rocks = RocksDB.open(options, place(), families(List.of()), handles)) {
            for (ColumnFamilyHandle handle : handles) {
                if (new String(handle.getName(), StandardCharsets.UTF_8).equals("utxos")) {
                    rocks.dropColumnFamily(handle);
                }
            }
            handles.forEach(ColumnFamilyHandle::close);
        }
    }

    private RocksDB openRaw(List<String> more) throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (DBOptions options = new DBOptions().setCreateMissingColumnFamilies(true)) {
            return RocksDB.open(options, place(), families(more), handles);
        }
    }

    private List<ColumnFamilyDescriptor> families(List<String> more) throws RocksDBException {
        List<String> names = new ArrayList<>(more);
        try (Options options = new Options()) {
            RocksDB.listColumnFamilies(options, place())
                    .forEach(name -> names.add(new String(name, StandardCharsets.UTF_8)));
        }
        return names.stream().map(StorageFormatsTest::descriptor).toList();
    }

    private String place() {
        return directory.resolve("chain").toString();
    }

    private static ColumnFamilyDescriptor descriptor(String name) {
        return new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8));
    }
}
