package io.timecoin.node.store;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.consensus.ConsensusRecord.Reading;
import io.timecoin.node.core.Write;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.MembershipCodec;
import io.timecoin.node.sync.BlockSource;
import io.timecoin.node.sync.Checkpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Everything that a node keeps: blocks, certificates, UTXO set, locks and consensus record. One thread writes, {@link Housekeeping}
 * works beside it, and any may read.
 *
 * <p>Every method throws {@link StoreRefused} when the data cannot be used any more; the process is to stop then.
 */
public final class ChainStore implements BlockSource, AutoCloseable {
    /** Up to which height the columns are complete that follow from the blocks. */
    static final Bytes INDEXED = Bytes.utf8("indexed");

    /** The masternodes after the head; nothing where they are those of the genesis. */
    static final Bytes MEMBERSHIP = Bytes.utf8("membership");

    static final Bytes BEGINS = Bytes.utf8("begins");
    static final Bytes HEAD = Bytes.utf8("head");
    static final Bytes PRUNED_BELOW = Bytes.utf8("pruned-below");
    static final Bytes REBUILT_FOR = Bytes.utf8("rebuilt-for");
    static final Bytes MISSED_SLOTS = Bytes.utf8("missed-slots");
    static final Bytes ABSENCES = Bytes.utf8("absences");

    private final Path directory;
    private final Database database;
    private final RowReads rows;
    private final BlockHashes hashes;
    private final StoreWriter writer;
    private final IndexBacklog backlog;
    private final LedgerStore money;

    /** Held by whoever adds, deletes or migrates blocks below the head. */
    private final Object oldBlocks = new Object();

    /** Lets others use the directory. */
    private final Runnable release;

    private ChainStore(Path directory, Database database, Formats formats, Runnable release) {
        this.directory = directory;
        this.database = database;
        this.rows = database.rows();

        this.hashes = new BlockHashes(database);
        Journal journal = Journal.read(directory, rows);
        CertificatePages pages = new CertificatePages(directory, rows);
        this.backlog = new IndexBacklog(directory, database);
        this.money = new LedgerStore(directory, rows, journal, pages, backlog);
        this.writer = new StoreWriter(directory, database, formats, journal, pages, backlog);
        this.release = release;
    }

    /**
     * Opens the store of a data directory, or makes it where there is none, and checks that it is whole and belongs to
     * this network and this key.
     *
     * @throws StoreRefused with one line that says what is wrong and what to do
     */
    public static ChainStore open(Path directory, StoreIdentity identity) {
        return open(directory, identity, Formats.KNOWN);
    }

    static ChainStore open(Path directory, StoreIdentity identity, Formats formats) {
        DirectoryLock lock = DirectoryLock.take(directory);
        try {
            Database database = StoreFiles.openOrCreate(directory, identity, formats);
            try {
                return new ChainStore(directory, database, formats, lock::close)
                        .prepare(identity.genesis());
            } catch (StoreRefused e) {
                database.close();
                throw e;
            }
        } catch (StoreRefused e) {
            lock.close();
            throw e;
        }
    }

    private ChainStore prepare(Genesis genesis) {
        writer.takeOver();
        new ChainCheck(directory, this).head();
        consensusRecord();
        if (isIndexed()) {
            backlog.resume(money, height());
        } else {
            rebuild(genesis);
        }
        hashes.complete(begins(), height());
        return this;
    }

    /** What is in a database that the caller opened and closes. */
    static ChainStore in(Path directory, Database database) {
        return new ChainStore(directory, database, Formats.KNOWN, () -> {});
    }

    /**
     * Sets the data aside and makes a new store, which only takes over what the key has signed. Nothing is deleted.
     *
     * @param forgetVotes goes on even if that cannot be read
     * @return where the old data are
     */
    public static Path reset(Path directory, StoreIdentity identity, boolean forgetVotes) {
        try (DirectoryLock _ = DirectoryLock.take(directory)) {
            List<StoreFiles.Promise> promises = StoreFiles.promisesOf(directory, forgetVotes);
            Path aside = StoreFiles.setAside(directory);
            try (Database database = StoreFiles.openOrCreate(directory, identity, Formats.KNOWN)) {
                database.write(writes -> StoreFiles.keep(writes, promises));
            }
            return aside;
        }
    }

    /** The state to go on from. */
    public StoredState load() {
        return new StoredState(head(), membership(), consensusRecord());
    }

    /** Writes all of the batch or nothing; it is on the disk when this returns. */
    public void write(List<Write> batch) {
        if (BatchWrites.last(batch, Write.KeepOld.class).isEmpty()) {
            writer.write(this, batch);
            return;
        }
        synchronized (oldBlocks) {
            writer.write(this, batch);
        }
    }

    StoreWriter writer() {
        return writer;
    }

    IndexBacklog backlog() {
        return backlog;
    }

    int format() {
        return writer.format();
    }

    /** Starts to move what was written from memory to files. */
    public void releaseMemory() {
        database.startFlush();
    }

    @Override
    public Optional<CertifiedBlock> block(long height) {
        if (height < 0) {
            return Optional.empty();
        }
        return money.block(height)
                .map(block -> new CertifiedBlock(block, existingCertificate(height)));
    }

    /** The height of a block by its hash, also if the block was pruned. */
    public Optional<Long> heightOf(Hash block) {
        return hashes.height(block);
    }

    CommitCertificate existingCertificate(long height) {
        return certificate(height)
                .orElseThrow(() ->
                        StoreRefused.corrupt(directory, "certificate " + height + " is missing"));
    }

    /** What proves a block, also if the block was pruned. */
    public Optional<CommitCertificate> certificate(long height) {
        return read(
                Column.CERTIFICATES,
                StoreCodec.key(height),
                "certificate " + height,
                StoreCodec::toCertificate);
    }

    /**
     * Checks that no other block than this one is there at its height.
     *
     * @throws StoreRefused otherwise
     */
    public void require(Checkpoint trusted) {
        certificate(trusted.height())
                .map(CommitCertificate::block)
                .filter(found -> !found.equals(trusted.hash()))
                .ifPresent(found -> {
                    throw StoreRefused.untrusted(
                            directory, trusted.height(), found.toHex(), trusted.hash().toHex());
                });
    }

    /** What proves masternodes faulty: of each the newest proof of each kind. */
    public List<Evidence> evidence() {
        return rows.scan(Column.EVIDENCE, Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE).stream()
                .map(row ->
                        StoreCodec.decode(
                                directory,
                                () -> "evidence " + row.key(),
                                row.value(),
                                Evidence::fromBytes))
                .toList();
    }

    /**
     * Heights of blocks that changed anything about the masternodes, from the lowest.
     *
     * @param above only higher ones
     */
    public List<Long> membershipChanges(long above, int limit) {
        return rows.scan(Column.CHANGES, Bytes.EMPTY, StoreCodec.key(above + 1), limit).stream()
                .map(row -> StoreCodec.toHeight(row.key()))
                .toList();
    }

    /** What is kept about transactions and outputs. */
    public LedgerStore money() {
        return money;
    }

    /** The version of the node up to which a rollout is complete; older ones may not come back. */
    public Optional<String> finalVersion() {
        return StoreFiles.finalVersion(database);
    }

    /**
     * Notes that the rollout of this version is complete, and moves the data on to its format (rollouts.md, When it
     * fails).
     */
    public void finalizeVersion(String version) {
        writer.moveOn(new Formats.Occasion.RolloutComplete());
        StoreFiles.finalizeVersion(database, version);
    }

    /**
     * Takes one step of {@link Pruning}, and returns false if there was nothing to do. The first block stays.
     *
     * @param height the lowest one that stays above the first block; the head stays in any case
     */
    boolean pruneStep(long height) {
        synchronized (oldBlocks) {
            long below = Math.min(height, height());
            boolean isDue = below > lowest();
            if (isDue) {
                new Pruning(directory, database, this).step(below);
            }
            return isDue;
        }
    }

    /** Takes one step of an {@link IndexMigration}, and returns false if none is under way. */
    boolean migrateStep() {
        synchronized (oldBlocks) {
            boolean isDue = isMigrating();
            if (isDue) {
                new IndexMigration(directory, database, this).step();
            }
            return isDue;
        }
    }

    boolean isMigrating() {
        return IndexMigration.isUnderWay(rows);
    }

    /** The lowest height above the first block whose block is kept; 1 where none was forgotten. */
    @Override
    public long lowest() {
        return money.lowest();
    }

    /** Height of the block for which the outputs were made anew last, as it did not go onto them; 0 for none. */
    public long rebuiltFor() {
        return number(REBUILT_FOR, "the height of the last rebuild").orElse(0L);
    }

    /**
     * How many slots the chain has missed, as far as this node knew; 0 in the store of a version that did not keep it.
     */
    public long missedSlots() {
        return number(MISSED_SLOTS, "the number of missed slots").orElse(0L);
    }

    /** How long masternodes had been silent when that was last stored. */
    public Map<PublicKey, Duration> absences() {
        return read(Column.META, ABSENCES, "the absences", StoreCodec::toAbsences).orElse(Map.of());
    }

    /** The lowest height above the first block of which anything is there; above 1 after a start with a snapshot. */
    long begins() {
        return number(BEGINS, "the lowest height").orElse(1L);
    }

    /**
     * Makes the unspent outputs, the masternodes and all indexes anew from the blocks.
     *
     * @throws StoreRefused if the blocks do not lead to what their certificates say
     */
    public void rebuild(Genesis genesis) {
        Optional<ChainState> head = head();
        if (head.isEmpty()) {
            return;
        }
        if (lowest() > 1) {
            throw StoreRefused.corrupt(
                    directory,
                    "its outputs cannot be made anew: blocks below %d were forgotten"
                            .formatted(lowest()));
        }
        backlog.catchUp();
        new Rebuild(directory, database, this, genesis).run(head.get());
        hashes.complete(begins(), height());
    }

    /** Whether all that follows from the blocks is there; a version before did not keep all of it. */
    private boolean isIndexed() {
        return head().map(ChainState::height).equals(indexedHeight());
    }

    Optional<Long> indexedHeight() {
        return number(INDEXED, "the indexed height");
    }

    /**
     * Reads everything and compares checksums, hashes and links of all blocks, and the outputs with the head.
     *
     * @return how many heights there are, those whose block was pruned or never fetched included
     */
    public long verify() {
        database.verifyChecksums();
        return new ChainCheck(directory, this).all();
    }

    /** Checks that the masternodes have certified what is here. */
    void prove(CopyProof proof) {
        head().ifPresent(state -> proof.check(directory, this, checked(state.height())));
    }

    /** Of the head; 0 without one. */
    long height() {
        return head().map(ChainState::height).orElse(0L);
    }

    Optional<ChainState> head() {
        return read(Column.META, HEAD, "the head", StoreCodec::toHead);
    }

    private Optional<Membership> membership() {
        return read(Column.META, MEMBERSHIP, "the masternodes", MembershipCodec::read);
    }

    private Optional<ConsensusRecord> consensusRecord() {
        return rows.get(Column.CONSENSUS, StoreFiles.RECORD)
                .map(image ->
                        switch (ConsensusRecord.fromBytes(image)) {
                            case Reading.Restored(ConsensusRecord record) -> record;
                            case Reading.Corrupt(String sentence) ->
                                    throw StoreRefused.corrupt(
                                            directory, "the consensus record: " + sentence);
                        });
    }

    /** The block of a height that must be there, with a certificate that belongs to it. */
    CertifiedBlock checked(long height) {
        CertifiedBlock block =
                block(height)
                        .orElseThrow(() ->
                                StoreRefused.corrupt(directory, "block " + height + " is missing"));
        CommitCertificate certificate = block.certificate();
        if (block.height() != height
                || certificate.height() != height
                || !certificate.block().equals(block.block().hash())) {
            throw StoreRefused.corrupt(
                    directory, "block " + height + " and its certificate do not belong together");
        }
        return block;
    }

    private Optional<Long> number(Bytes key, String what) {
        return read(Column.META, key, what, StoreCodec::toHeight);
    }

    private <T> Optional<T> read(
            Column column, Bytes key, String what, Function<Bytes, T> decoder) {
        return rows.get(column, key)
                .map(image -> StoreCodec.decode(directory, () -> what, image, decoder));
    }

    @Override
    public void close() {
        database.close();
        release.run();
    }
}
