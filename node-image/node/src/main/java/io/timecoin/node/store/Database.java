package io.timecoin.node.store;

import io.timecoin.node.crypto.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;

/**
 * One RocksDB with the store's column families; turns its errors into {@link StoreRefused}. Any thread may use it. A call
 * into a closed RocksDB would end the process, so closing waits for those at work and later ones fail.
 */
final class Database implements AutoCloseable {
    /** Bytes of a copy that are written at once. */
    private static final long COPIED_AT_ONCE = 1L << 20;

    private final Path directory;
    private final DatabaseOptions options;
    private final RocksDB rocks;
    private final Map<String, ColumnFamilyHandle> families;
    private final ReentrantReadWriteLock closing = new ReentrantReadWriteLock();
    private final SparseKeys sparseKeys = new SparseKeys();
    private final RowReads rows;
    private boolean closed;

    private Database(
            Path directory,
            DatabaseOptions options,
            RocksDB rocks,
            Map<String, ColumnFamilyHandle> families) {
        this.directory = directory;
        this.options = options;
        this.rocks = rocks;
        this.families = families;
        this.rows = new RowReads(this, rocks, sparseKeys, options.reading());
    }

    /** Makes a new database; the directory's parent exists, the directory does not. */
    static Database create(Path directory) {
        RocksDB.loadLibrary();
        return open(directory, DatabaseOptions.toCreate(), RocksDB::open);
    }

    /**
     * Makes a new database for a lot of data that is of no use before all of it is there: nothing is on the disk before
     * {@link #finishFilling}.
     */
    static Database createToFill(Path directory) {
        RocksDB.loadLibrary();
        return open(directory, DatabaseOptions.toFill(), RocksDB::open);
    }

    /** Opens what {@link #create} made; never makes a new one in the place of a damaged one. */
    static Database open(Path directory) {
        RocksDB.loadLibrary();
        requireLog(directory);
        try {
            return open(directory, DatabaseOptions.toWrite(), RocksDB::open);
        } catch (StoreRefused refused) {
            if (refused.reason() != StoreRefused.Reason.CORRUPT) {
                throw refused;
            }
            return openTorn(directory, refused);
        }
    }

    /** Opens it without its last write if a crash has torn that, which nobody has relied on yet. */
    private static Database openTorn(Path directory, StoreRefused refused) {
        try {
            TornLog log = TornLog.of(directory).orElseThrow(() -> refused);
            log.cut();
            try {
                return open(directory, DatabaseOptions.toWrite(), RocksDB::open);
            } catch (StoreRefused e) {
                log.restore();
                throw e;
            }
        } catch (IOException e) {
            throw StoreRefused.ofFileError(directory, e);
        }
    }

    /**
     * What was written last may be in the log alone. RocksDB always keeps one, and takes none for an empty one; it notices
     * by itself if one of the older logs is missing.
     */
    private static void requireLog(Path directory) {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*.log")) {
            if (!logs.iterator().hasNext()) {
                throw StoreRefused.corrupt(directory, "its log is missing");
            }
        } catch (NoSuchFileException e) {
            throw StoreRefused.corrupt(directory, "it is missing", e);
        } catch (IOException e) {
            throw StoreRefused.ofFileError(directory, e);
        }
    }

    /**
     * Opens it for reading as it is at one moment; another process may go on writing it. Nothing on the disk is changed.
     *
     * <p>RocksDB reads first which files count and then the log. Rows that the writer moves from the log to a file in between
     * would be missing, so it is only believed if the same files count afterwards. (A checkpoint of RocksDB can be made by
     * the writer alone: one of another process lacks what is in the log.)
     *
     * @return nothing if the writer was faster: try again
     */
    static Optional<Database> openToRead(Path directory) {
        RocksDB.loadLibrary();
        return openToRead(directory, RocksDB::openReadOnly);
    }

    static Optional<Database> openToRead(Path directory, Opening opening) {
        requireLog(directory);
        Optional<String> files = filesThatCount(directory);
        Database database = open(directory, DatabaseOptions.toRead(), opening);
        if (files.isPresent() && files.equals(filesThatCount(directory))) {
            return Optional.of(database);
        }
        database.close();
        return Optional.empty();
    }

    /** The name of the file that lists them, and its length: it grows with every change. Nothing while it is replaced. */
    private static Optional<String> filesThatCount(Path directory) {
        try {
            String list = Files.readString(directory.resolve("CURRENT")).strip();
            return Optional.of(list + " " + Files.size(directory.resolve(list)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw StoreRefused.ofFileError(directory, e);
        }
    }

    /** One of RocksDB's ways to open. */
    interface Opening {
        RocksDB open(
                DBOptions options,
                String directory,
                List<ColumnFamilyDescriptor> families,
                List<ColumnFamilyHandle> opened)
                throws RocksDBException;
    }

    private static Database open(Path directory, DatabaseOptions options, Opening opening) {
        List<String> families = new ArrayList<>();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try {
            families.addAll(options.families(existing(directory, options)));
            if (families.isEmpty()) {
                throw new RocksDBException("its list of files cannot be read");
            }
            RocksDB rocks =
                    opening.open(
                            options.database(),
                            directory.toString(),
                            families.stream().map(options::descriptor).toList(),
                            handles);
            Map<String, ColumnFamilyHandle> opened = new LinkedHashMap<>();
            for (int i = 0; i < handles.size(); i++) {
                opened.put(families.get(i), handles.get(i));
            }
            return new Database(directory, options, rocks, opened);
        } catch (RocksDBException e) {
            options.close();
            throw StoreRefused.ofDatabaseError(directory, e);
        }
    }

    /** The families that a database has; those of a later version of the node are among them after a rollback. */
    private static List<String> existing(Path directory, DatabaseOptions options)
            throws RocksDBException {
        if (options.creates()) {
            return List.of();
        }
        try (Options plain = new Options()) {
            return RocksDB.listColumnFamilies(plain, directory.toString()).stream()
                    .map(name -> new String(name, StandardCharsets.UTF_8))
                    .toList();
        }
    }

    /** A key and its value. */
    record Row(Bytes key, Bytes value) {}

    /** Reads rows as they are at each call. */
    RowReads rows() {
        return rows;
    }

    /** As {@link RowReads#asOfNow}. */
    <T> T asOfNow(Function<RowReads, T> question) {
        return whileOpen(() -> {
            Snapshot now = rocks.getSnapshot();
            try (ReadOptions asOfNow = new ReadOptions().setSnapshot(now)) {
                return question.apply(new RowReads(this, rocks, sparseKeys, asOfNow));
            } finally {
                rocks.releaseSnapshot(now);
            }
        });
    }

    /** Ends the long work of a caller if others wait for it to close the database. */
    void giveWay() {
        if (closing.hasQueuedThreads()) {
            throw new IllegalStateException("the store is about to be closed");
        }
    }

    /** Deletes everything of a column; not atomic with anything else. */
    void clear(Column column) {
        whileOpen(() -> {
            try (RocksIterator rows = rocks.newIterator(handle(column));
                    WriteBatch batch = new WriteBatch()) {
                for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                    batch.delete(handle(column), rows.key());
                }
                rows.status();
                rocks.write(options.writing(), batch);
                return column;
            }
        });
    }

    /** Has RocksDB free the disk space of a column's deleted rows soon, also if nothing more is written to it. */
    void reclaim(Column column) {
        whileOpen(() -> {
            try (FlushOptions wait = new FlushOptions()) {
                rocks.flush(wait, handle(column));
            }
            rocks.suggestCompactRange(handle(column));
            return column;
        });
    }

    /** Empties the write buffers in the background. */
    void startFlush() {
        whileOpen(() -> {
            try (FlushOptions background =
                    new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true)) {
                rocks.flush(background, List.copyOf(families.values()));
            }
            return rocks;
        });
    }

    /** Performs all writes or none; they are on the disk when this returns. */
    void write(Consumer<RowWrites> collect) {
        writeAndReturn(writes -> {
            collect.accept(writes);
            return writes;
        });
    }

    /** As {@link #write}, with a result. */
    <T> T writeAndReturn(Function<RowWrites, T> collect) {
        return whileOpen(() -> {
            try (WriteBatch batch = new WriteBatch()) {
                T result = collect.apply(new RowWrites(directory, batch, this::handle, sparseKeys));
                rocks.write(options.writing(), batch);
                return result;
            }
        });
    }

    /** A database that is only read may be of a version that had no such column yet. */
    Optional<ColumnFamilyHandle> family(Column column) {
        return Optional.ofNullable(families.get(column.familyName()));
    }

    /**
     * Copies everything into a new database, families of other versions too.
     *
     * @param without a column of which nothing is copied
     */
    void copyTo(Path target, Column without) {
        whileOpen(() -> {
            try (Database copy = create(target)) {
                for (Map.Entry<String, ColumnFamilyHandle> family : families.entrySet()) {
                    if (!family.getKey().equals(without.familyName())) {
                        copy.fill(family.getKey(), rocks, family.getValue());
                    }
                }
                copy.flush();
            }
            return target;
        });
    }

    private void fill(String family, RocksDB source, ColumnFamilyHandle from)
            throws RocksDBException {
        ColumnFamilyHandle to = families.get(family);
        if (to == null) {
            to = rocks.createColumnFamily(options.descriptor(family));
            families.put(family, to);
        }
        try (RocksIterator entries = source.newIterator(from);
                WriteBatch batch = new WriteBatch()) {
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                batch.put(to, entries.key(), entries.value());
                if (batch.getDataSize() > COPIED_AT_ONCE) {
                    rocks.write(options.writing(), batch);
                    batch.clear();
                }
            }
            // A damaged entry ends the iteration as if there were no more.
            entries.status();
            rocks.write(options.writing(), batch);
        }
    }

    /** Brings all that was written to the disk. */
    void finishFilling() {
        whileOpen(() -> {
            flush();
            return rocks;
        });
    }

    /** Brings everything into files with checksums: where a log is cut short, nobody can tell from a crash. */
    private void flush() throws RocksDBException {
        try (FlushOptions wait = new FlushOptions()) {
            rocks.flush(wait, List.copyOf(families.values()));
        }
    }

    /** Bytes in complete files, by the name of the family. */
    SortedMap<String, Long> fileBytesByFamily() {
        return whileOpen(() -> {
            SortedMap<String, Long> sizes = new TreeMap<>();
            families.keySet().forEach(family -> sizes.put(family, 0L));
            for (LiveFileMetaData file : rocks.getLiveFilesMetaData()) {
                String family = new String(file.columnFamilyName(), StandardCharsets.UTF_8);
                sizes.merge(family, file.size(), Long::sum);
            }
            return sizes;
        });
    }

    /** Reads every file and compares its checksums. */
    void verifyChecksums() {
        whileOpen(() -> {
            rocks.verifyChecksum();
            return rocks;
        });
    }

    /** Bytes in files that are complete; what still stands in the log is not counted. */
    long fileBytes() {
        return whileOpen(
                () -> rocks.getLiveFilesMetaData().stream().mapToLong(file -> file.size()).sum());
    }

    /** A call into RocksDB. */
    interface Call<T> {
        T run() throws RocksDBException;
    }

    <T> T whileOpen(Call<T> call) {
        closing.readLock().lock();
        try {
            if (closed) {
                throw new IllegalStateException("the store is closed");
            }
            return call.run();
        } catch (RocksDBException e) {
            throw StoreRefused.ofDatabaseError(directory, e);
        } finally {
            closing.readLock().unlock();
        }
    }

    @Override
    public void close() {
        closing.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                families.values().forEach(ColumnFamilyHandle::close);
                rocks.close();
                options.close();
            }
        } finally {
            closing.writeLock().unlock();
        }
    }

    private ColumnFamilyHandle handle(Column column) {
        return family(column).orElseThrow();
    }
}
