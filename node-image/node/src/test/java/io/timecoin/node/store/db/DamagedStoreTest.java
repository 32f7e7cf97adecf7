package io.timecoin.node.store.db;

import static io.timecoin.node.store.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.StoreFiles;
import io.timecoin.node.store.TestChain;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A corrupted byte is never mistaken for valid data or for missing data. */
class DamagedStoreTest {
    private static final ConsensusRecord RECORD = TestChain.record(4);

    @TempDir private Path directory;

    private final TestChain chain = new TestChain();

    private ChainStore open(Path place) {
        return ChainStore.open(place, chain.identity());
    }

    private Path data() {
        return directory.resolve("data");
    }

    @Test
    void aMissingCurrentFileIsDamageAndNotANewStore() throws IOException {
        closedStore();
        Files.delete(data().resolve("chain/CURRENT"));

        assertRefused(StoreException.Reason.CORRUPT, () -> open(data()));
        assertThat(data().resolve("chain")).isNotEmptyDirectory();
    }

    @Test
    void aManifestCutShortIsRefused() throws IOException {
        closedStore();
        truncate(only("MANIFEST-"), 20);

        assertRefused(StoreException.Reason.CORRUPT, () -> open(data()));
    }

    @Test
    void aTableFileCutShortIsRefused() throws IOException {
        closedStore();
        truncate(tables().getFirst(), 100);

        assertRefused(StoreException.Reason.CORRUPT, () -> open(data()));
    }

    @Test
    void oneFlippedByteOfABlockIsRefused() throws IOException {
        closedStore();
        for (Path table : tables()) {
            flipByte(table, 30);
        }

        assertRefused(StoreException.Reason.CORRUPT, () -> open(data()));
    }

    @Test
    void oneFlippedByteOfTheLogIsRefused() throws IOException {
        Path copy = directory.resolve("copy");
        try (ChainStore store = open(data())) {
            chain.write(store, 4, RECORD);
            DamagedStore.asKilled(data(), copy);
        }
        try (Stream<Path> files = Files.list(copy.resolve("chain"))) {
            Path log = files.filter(file -> file.toString().endsWith(".log")).max(Path::compareTo).orElseThrow();
            flipByte(log, 500);
        }

        assertRefused(StoreException.Reason.CORRUPT, () -> open(copy));
    }

    @Test
    void aHeadWithoutItsBlockIsRefused() {
        closedStore();
        try (Database database = Database.open(data().resolve("chain"))) {
            database.write(writes -> writes.delete(Column.BLOCKS, StoreCodec.key(3)));
        }

        assertRefused(StoreException.Reason.CORRUPT, () -> open(data()));
    }

    @Test
    void aHeadWithTheCertificateOfAnotherBlockIsRefused() {
        closedStore();
        CommitCertificate other = chain.commits().get(2).block().certificate();
        try (Database database = Database.open(data().resolve("chain"))) {
            database.write(
                    writes -> writes.put(Column.CERTIFICATES, StoreCodec.key(3), StoreCodec.ofCertificate(other)));
        }

        assertRefused(StoreException.Reason.CORRUPT, () -> open(data()));
    }

    @Test
    void aDamagedConsensusRecordIsRefused() {
        closedStore();
        try (Database database = Database.open(data().resolve("chain"))) {
            database.write(writes -> writes.put(Column.CONSENSUS, StoreFiles.RECORD, Bytes.utf8("garbage")));
        }

        assertRefused(StoreException.Reason.CORRUPT, () -> open(data()));
    }

    private void closedStore() {
        try (ChainStore store = open(data())) {
            chain.write(store, 4, RECORD);
        }
        // Opening the store flushes the log to table files.
        open(data()).close();
    }

    private List<Path> tables() throws IOException {
        try (Stream<Path> files = Files.list(data().resolve("chain"))) {
            return files.filter(file -> file.toString().endsWith(".sst")).sorted().toList();
        }
    }

    private Path only(String prefix) throws IOException {
        try (Stream<Path> files = Files.list(data().resolve("chain"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix)).findFirst().orElseThrow();
        }
    }

    private static void truncate(Path file, long length) throws IOException {
        try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
            access.setLength(length);
        }
    }

    private static void flipByte(Path file, long position) throws IOException {
        try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
            access.seek(position);
            int old = access.read();
            access.seek(position);
            access.write(old ^ 0xff);
        }
    }
}
