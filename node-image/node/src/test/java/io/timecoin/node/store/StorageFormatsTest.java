package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.timecoin.node.store.backup.Backup;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.error.StoreException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Stored data across node upgrades and downgrades. */
class StorageFormatsTest {

    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    private void withOneBlock() {
        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            store.write(List.of(chain.next()));
        }
    }

    private void setFormat(int format) {
        try (Database database = Database.open(directory.resolve("chain"))) {
            database.write(writes -> writes.put(Column.META, StorageFormats.KEY, StoreCodec.ofFormat(format)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0x1_0001, 0x1_0002})
    void theFlagThatEarlierReleasesSetAfterARecoveryIsIgnored(int stored) {
        withOneBlock();
        setFormat(stored);

        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            assertThat(store.verify()).isEqualTo(1);
        }
        assertThat(StoreSummary.read(directory).format()).isEqualTo(2);
    }

    @Test
    void aDowngradeIsRefusedAndTheVersionToRunIsNamed() {
        withOneBlock();
        try (ChainStore store = ChainStore.open(directory, chain.identity())) {
            store.finalizeVersion("1.1.0");
        }
        setFormat(4);

        assertThatThrownBy(() -> ChainStore.open(directory, chain.identity()))
                .hasMessageContaining("format 4 and this version reads up to 3")
                .hasMessageContaining("Run version 1.1.0 or a later one")
                .asInstanceOf(type(StoreException.class))
                .returns(StoreException.Reason.NEWER_FORMAT, StoreException::reason);
    }

    @Test
    void aFormatThatNoVersionWritesIsDamage() {
        withOneBlock();
        setFormat(0);

        assertThatThrownBy(() -> ChainStore.open(directory, chain.identity()))
                .hasMessageContaining("it has format 0")
                .asInstanceOf(type(StoreException.class))
                .returns(StoreException.Reason.CORRUPT, StoreException::reason);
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
