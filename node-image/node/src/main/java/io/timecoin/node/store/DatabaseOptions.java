package io.timecoin.node.store;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.SortedSet;
import java.util.TreeSet;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.ReadOptions;
import org.rocksdb.VectorMemTableConfig;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/**
 * RocksDB set for one writer with small data: a node has about 110 MB in all, blocks arrive every few seconds, and reads
 * are of the newest blocks or of long ranges that no cache would hold.
 */
final class DatabaseOptions implements AutoCloseable {
    /** Bytes. Indexes, filters and the last few hundred blocks; a larger one would only hold what the page cache has. */
    private static final long BLOCK_CACHE = 4L << 20;

    /** Part of the cache in which rows do not push out indexes and filters: each lookup needs those, and a row once. */
    private static final double FOR_INDEXES = 0.8;

    /** Bytes per column family: some seconds of the highest load, so that most locks are gone before they reach a file. */
    static final long WRITE_BUFFER = 4L << 20;

    /** Bytes over all column families; then the largest buffer is flushed. */
    private static final long ALL_WRITE_BUFFERS = 10L << 20;

    /** Bytes of log read again at a start; then the oldest buffer is flushed. */
    private static final long WRITE_AHEAD_LOG = 24L << 20;

    /** Bytes over all column families while a database is filled, by a process that does nothing else. */
    private static final long FILLING_BUFFERS = 96L << 20;

    /** Bytes per column family while a database is filled: a million outputs sort themselves in a few buffers. */
    private static final long FILLING_BUFFER = 32L << 20;

    /**
     * Bytes of the first sorted level. Every few write buffers all of it is written anew, so it must not be much larger than
     * they are: with the usual 256 MB each payment costs more than the one before.
     */
    private static final long FIRST_LEVEL = 32L << 20;

    /** Each level is so many times the one before. Keys are hashes, so a file that moves down rewrites as many. */
    private static final int LEVEL_GROWTH = 4;

    /**
     * New files of an index at which they are merged into its first level, which is rewritten each time. No payment waits for
     * a read of an index, so it may look into three times as many as usual.
     */
    private static final int NEW_INDEX_FILES = 12;

    /** Bytes by which a write buffer grows; most columns of a resting node need one piece. */
    private static final long BUFFER_PIECE = 128L << 10;

    /** Bytes per file: what one merge takes at least. */
    private static final long FILE_BYTES = 16L << 20;

    /** Bytes in memory for each file that is merged or written; the usual are 2 MB and 1 MB. */
    private static final long FILE_BUFFER = 256L << 10;

    /** Files kept open; chains of many files reopen the old ones. */
    private static final int OPEN_FILES = 256;

    /** Bytes per file of RocksDB's own log, which holds warnings only. */
    private static final long INFO_LOG = 256L << 10;

    /** Bloom bits per key: one lookup in a hundred for an absent key reads a file in vain. */
    private static final double BLOOM_BITS = 10;

    /** Part of a write buffer that is a Bloom filter of its keys. */
    private static final double BUFFER_FILTER = 0.01;

    private static final int ALL_FILES = -1;

    private enum Use {
        CREATE,
        FILL,
        WRITE,
        READ
    }

    private final Use use;
    private final Cache cache =
            new LRUCache(
                    BLOCK_CACHE,
                    /* numShardBits= */ 0,
                    /* strictCapacityLimit= */ false,
                    FOR_INDEXES);
    private final BloomFilter filter = new BloomFilter(BLOOM_BITS);
    private final DBOptions database;
    private final ColumnFamilyOptions column;
    private final ColumnFamilyOptions index;
    private final ReadOptions reading = new ReadOptions();
    private final WriteOptions writing;

    private DatabaseOptions(Use use) {
        this.use = use;
        boolean fills = use == Use.FILL;
        writing = fills ? new WriteOptions().setDisableWAL(true) : new WriteOptions().setSync(true);
        database =
                DBOptions.getDBOptionsFromProps(withoutGaps())
                        .setCreateIfMissing(creates())
                        .setErrorIfExists(creates())
                        // A version with more columns than the one before adds them by itself.
                        .setCreateMissingColumnFamilies(use != Use.READ)
                        .setParanoidChecks(true)
                        // A record cut short at the end was never acknowledged. A damaged one in
                        // the middle may be a vote that left: refuse it, do not skip it.
                        .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                        .setMaxTotalWalSize(WRITE_AHEAD_LOG)
                        .setDbWriteBufferSize(fills ? FILLING_BUFFERS : ALL_WRITE_BUFFERS)
                        // Whoever only reads holds all files, since the writer may delete them.
                        .setMaxOpenFiles(use == Use.READ ? ALL_FILES : OPEN_FILES)
                        // So few files are kept in one group: in the usual 64 they would push each
                        // other out.
                        .setTableCacheNumshardbits(0)
                        // One thread to flush, one to compact.
                        .setMaxBackgroundJobs(2)
                        .setCompactionReadaheadSize(FILE_BUFFER)
                        .setWritableFileMaxBufferSize(FILE_BUFFER)
                        // Only housekeeping writes beside the event loop, and seldom.
                        .setAllowConcurrentMemtableWrite(false)
                        .setEnableWriteThreadAdaptiveYield(false)
                        // Statistics wake the processor up and nobody reads them.
                        .setStatsDumpPeriodSec(0)
                        .setStatsPersistPeriodSec(0)
                        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                        .setMaxLogFileSize(INFO_LOG)
                        .setKeepLogFileNum(2);
        column =
                new ColumnFamilyOptions()
                        .setWriteBufferSize(fills ? FILLING_BUFFER : WRITE_BUFFER)
                        .setCompressionType(CompressionType.LZ4_COMPRESSION)
                        .setTableFormatConfig(
                                new BlockBasedTableConfig()
                                        .setBlockCache(cache)
                                        .setCacheIndexAndFilterBlocks(true)
                                        .setPinL0FilterAndIndexBlocksInCache(true)
                                        .setFilterPolicy(filter)
                                        // In pieces: whole ones of large files push each other out
                                        // of the cache.
                                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                                        .setPartitionFilters(true));
        if (fills) {
            // Nobody looks for what is written, so it need not be in order before it is in a file.
            column.setMemTableConfig(new VectorMemTableConfig());
        } else {
            column.setMaxBytesForLevelBase(FIRST_LEVEL)
                    .setMaxBytesForLevelMultiplier(LEVEL_GROWTH)
                    .setArenaBlockSize(BUFFER_PIECE)
                    .setTargetFileSizeBase(FILE_BYTES)
                    // Most of what a payment asks for is not there: its lock, its certificate.
                    .setMemtablePrefixBloomSizeRatio(BUFFER_FILTER)
                    .setMemtableWholeKeyFiltering(true);
        }
        index =
                new ColumnFamilyOptions(column)
                        .setLevel0FileNumCompactionTrigger(NEW_INDEX_FILES)
                        // No memtable Bloom filter: inserts far outnumber lookups of missing keys.
                        .setMemtablePrefixBloomSizeRatio(0);
    }

    /** Without a log that was closed, a database does not open. The one option that the Java API sets by its name alone. */
    private static Properties withoutGaps() {
        Properties options = new Properties();
        options.setProperty("track_and_verify_wals_in_manifest", "true");
        return options;
    }

    /** For a new database. */
    static DatabaseOptions toCreate() {
        return new DatabaseOptions(Use.CREATE);
    }

    /** For a new one that counts when it is complete. */
    static DatabaseOptions toFill() {
        return new DatabaseOptions(Use.FILL);
    }

    /** For one that exists, which this process alone writes. */
    static DatabaseOptions toWrite() {
        return new DatabaseOptions(Use.WRITE);
    }

    /** For one that another process may be writing. */
    static DatabaseOptions toRead() {
        return new DatabaseOptions(Use.READ);
    }

    boolean creates() {
        return use == Use.CREATE || use == Use.FILL;
    }

    /** The families to open: all that exist, as RocksDB demands, and for writing all that this version knows. */
    List<String> families(List<String> existing) {
        SortedSet<String> families = new TreeSet<>(existing);
        if (use != Use.READ) {
            for (Column column : Column.values()) {
                families.add(column.familyName());
            }
        }
        return List.copyOf(families);
    }

    ColumnFamilyDescriptor descriptor(String family) {
        boolean isIndex =
                Column.indexes().stream().map(Column::familyName).anyMatch(family::equals);
        return new ColumnFamilyDescriptor(
                family.getBytes(StandardCharsets.UTF_8), isIndex ? index : column);
    }

    DBOptions database() {
        return database;
    }

    ReadOptions reading() {
        return reading;
    }

    /** A write is on the disk when it returns, unless the database is being filled. */
    WriteOptions writing() {
        return writing;
    }

    @Override
    public void close() {
        writing.close();
        reading.close();
        column.close();
        index.close();
        database.close();
        filter.close();
        cache.close();
    }
}
