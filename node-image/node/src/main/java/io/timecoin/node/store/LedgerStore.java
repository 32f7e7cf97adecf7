package io.timecoin.node.store;

import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.ConfirmedTransaction;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.chain.UtxoSource;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.chain.UtxoStateHash;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.ClosingPause;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.api.RepairedStore;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.recovery.PendingRewind;
import io.timecoin.node.recovery.RecoveryState;
import io.timecoin.node.recovery.RewindWitnesses;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.store.query.CoinCount;
import io.timecoin.node.store.query.HashPrefix;
import io.timecoin.node.store.query.LedgerIndex;
import io.timecoin.node.store.query.LockedPayments;
import io.timecoin.node.store.query.TransactionLocation;
import io.timecoin.node.store.query.UtxoSetSummary;
import io.timecoin.node.store.table.CertificatePageTable;
import io.timecoin.node.store.table.RepairTable;
import io.timecoin.node.store.table.ReportedPaymentTable;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads transactions and outputs as of the last write. Thread-safe: when rows move between two locations, it reads the
 * source before the destination.
 *
 * <p>Every method throws {@link StoreException} if the store is unusable.
 */
public final class LedgerStore implements LedgerIndex, UtxoSource, FinalityStore {
    /** Key of the number of the latest masternode set for which the other nodes' locks were adopted. */
    static final Bytes ADOPTED = Bytes.utf8("adopted-set");

    /** Stored with the consensus record, so that it survives a reset and stays out of backups. */
    static final Bytes ABSTAINS = Bytes.utf8("abstains-through");

    /** Stored with the consensus record, for the same reasons. */
    static final Bytes ADOPTED_BEFORE_REPAIR = Bytes.utf8("adopted-before-repair");

    /** Stored with the consensus record, for the same reasons. */
    static final Bytes PAUSE = Bytes.utf8("closing-pause");

    /** Stored with the consensus record, for the same reasons. */
    static final Bytes LOCKS_LOST = Bytes.utf8("locks-lost-through");

    /** Stored with the consensus record, for the same reasons. */
    static final Bytes LOST_HEAD_SLOT = Bytes.utf8("lost-head-slot");

    /** Stored with the consensus record, for the same reasons. */
    static final Bytes RECOVERY = Bytes.utf8("recovery");

    /** Stored with the consensus record, so that it stays out of backups. */
    static final Bytes REWIND = Bytes.utf8("pending-rewind");

    /** Stored with the consensus record too. */
    static final Bytes REWIND_WITNESSES = Bytes.utf8("rewind-witnesses");

    /** Keys read at once, 32 bytes each. */
    private static final int KEYS_PER_PAGE = 8_192;

    /** Outputs read at once, a few hundred bytes each. */
    private static final int OUTPUTS_PER_PAGE = 4_000;

    /** Transactions read at once, up to a megabyte each. */
    private static final int PENDING_PER_PAGE = 8;

    private final RowReader rows;

    private final Journal journal;
    private final CertificatePageTable certificatePages;
    private final IndexBacklog backlog;
    private final Format1Index oldIndex;
    private final CompactIndex index;
    private final ReportedPaymentTable reported;

    LedgerStore(RowReader rows, Journal journal, CertificatePageTable certificatePages, IndexBacklog backlog) {
        this.backlog = backlog;
        this.rows = rows;
        this.journal = journal;
        this.certificatePages = certificatePages;
        this.oldIndex = new Format1Index(rows);
        this.index = new CompactIndex(rows);
        this.reported = new ReportedPaymentTable(rows);
    }

    @Override
    public <T> T withSnapshot(Function<LedgerIndex, T> question) {
        return backlog.whenIndexed(rows, now -> question.apply(withReader(now)));
    }

    private CompactIndex index() {
        backlog.catchUp();
        return index;
    }

    private LedgerStore withReader(RowReader other) {
        return new LedgerStore(other, journal, certificatePages, backlog);
    }

    @Override
    public Optional<Utxo> find(OutPoint outpoint) {
        return rows.get(Column.UTXOS, Bincode.encode(outpoint), () -> "output " + outpoint, Bincode::decodeUtxo);
    }

    @Override
    public List<Utxo> findAll(List<OutPoint> outpoints) {
        return rows.getAll(Column.UTXOS, outpoints.stream().map(Bincode::encode).toList()).stream()
                .map(this::output)
                .toList();
    }

    /** Computes the accumulator by reading the whole UTXO set. */
    UtxoAccumulator accumulator() {
        return pages().map(ParallelAccumulator::of).reduce(UtxoAccumulator.EMPTY, UtxoAccumulator::plus);
    }

    private Stream<List<Utxo>> pages() {
        return rows.pages(Column.UTXOS, Bytes.EMPTY, OUTPUTS_PER_PAGE)
                .map(page -> page.stream().map(this::output).toList());
    }

    /** The next page of all unspent outputs, in the order of their binary outpoints. */
    public List<Utxo> outputsFrom(Bytes outpoint) {
        return rows.scan(Column.UTXOS, Bytes.EMPTY, outpoint, OUTPUTS_PER_PAGE).stream().map(this::output).toList();
    }

    @Override
    public Optional<UtxoSetSummary> utxoSetSummary(IntPredicate proceed) {
        return rows.withSnapshot(now -> withReader(now).countOutputs(proceed));
    }

    private Optional<UtxoSetSummary> countOutputs(IntPredicate proceed) {
        UtxoStateHash hash = new UtxoStateHash();
        LongSummaryStatistics values = new LongSummaryStatistics();
        for (Iterator<List<Utxo>> pages = pages().iterator(); pages.hasNext(); ) {
            List<Utxo> page = pages.next();
            if (!proceed.test(CoinCount.percentBelow(page.getFirst().outpoint()))) {
                return Optional.empty();
            }
            for (Utxo output : page) {
                hash.add(output);
                values.accept(output.value());
            }
        }
        ChainState head = head();
        return Optional.of(
                new UtxoSetSummary(head.height(), head.hash(), values.getCount(), values.getSum(), hash.end()));
    }

    ChainState head() {
        return rows.get(Column.META, MetaKeys.HEAD, () -> "the head", StoreCodec::toHead)
                .orElseThrow(() -> rows.corrupt("there is no head"));
    }

    @Override
    public Optional<CoinCount> countCoins(Bytes script, CoinCount known, Predicate<CoinCount> proceed) {
        return backlog.whenIndexed(rows, now -> new CoinCounter(now, withReader(now), script).count(known, proceed));
    }

    private Utxo output(Database.Row row) {
        Utxo output = rows.decode(() -> "output " + row.key(), row.value(), Bincode::decodeUtxo);
        if (!Bincode.encode(output.outpoint()).equals(row.key())) {
            throw rows.corrupt("output " + row.key() + " is stored under the wrong key");
        }
        return output;
    }

    @Override
    public List<Utxo> outputsOf(Bytes script, Optional<OutPoint> after, int limit) {
        backlog.catchUp();
        Bytes prefix = LedgerCodec.ownerPrefix(script);
        Bytes from = after.map(last -> LedgerCodec.after(prefix.concat(Bincode.encode(last)))).orElse(prefix);
        return findAll(
                rows.scan(Column.OWNERS, prefix, from, limit).stream()
                        .map(row -> LedgerCodec.outpointOf(row.key()))
                        .toList());
    }

    /** Whether any output of a transaction is unspent. */
    boolean hasUnspent(Hash txid) {
        Bytes end = LedgerCodec.after(Bincode.encode(new OutPoint(txid, -1)));
        return !rows.keys(Column.UTXOS, txid.bytes(), end, 1).isEmpty();
    }

    @Override
    public Optional<TransactionLocation> location(Hash txid) {
        return oldIndex.location(txid).or(() -> index().location(txid));
    }

    @Override
    public List<TransactionLocation> locations(HashPrefix prefix, int limit) {
        backlog.catchUp();
        return new HashSearch(rows).transactions(prefix, limit);
    }

    @Override
    public List<Hash> blockHashes(HashPrefix prefix, int limit) {
        return new HashSearch(rows).blocks(prefix, limit);
    }

    @Override
    public List<TransactionLocation> history(Bytes script, Optional<TransactionLocation> before, int limit) {
        return historyOf(script).before(before, limit);
    }

    @Override
    public List<TransactionLocation> historyAfter(Bytes script, Optional<TransactionLocation> after, int limit) {
        return historyOf(script).after(after, limit);
    }

    private OwnerHistory historyOf(Bytes script) {
        return new OwnerHistory(rows, List.of(oldIndex, index()), script, lowest());
    }

    /** Returns the lowest height above genesis whose block is stored. */
    long lowest() {
        return rows.get(Column.META, MetaKeys.PRUNED_BELOW, () -> "the pruned height", StoreCodec::toHeight).orElse(1L);
    }

    Optional<TransactionLocation> spender(OutPoint outpoint) {
        return oldIndex.spender(outpoint).or(() -> index().spender(outpoint));
    }

    @Override
    public Optional<UtxoState> spent(OutPoint outpoint) {
        return confirmed(outpoint).map(UtxoState.class::cast);
    }

    Optional<UtxoState.Confirmed> confirmed(OutPoint outpoint) {
        return oldIndex.spent(outpoint).or(() -> index().spender(outpoint).flatMap(this::confirmedAt));
    }

    private Optional<UtxoState.Confirmed> confirmedAt(TransactionLocation location) {
        return transaction(location)
                .map(found ->
                        new UtxoState.Confirmed(
                                found.transaction().txid(), found.block().height(), found.block().timestamp()));
    }

    /** Returns empty if the block has been pruned. */
    public Optional<ConfirmedTransaction> transaction(TransactionLocation location) {
        return rows.get(
                Column.BLOCKS,
                StoreCodec.key(location.height()),
                () -> "block " + location.height(),
                image -> Bincode.decodeTransactionOfBlock(image, location.index()));
    }

    Optional<Block> block(long height) {
        return rows.get(Column.BLOCKS, StoreCodec.key(height), () -> "block " + height, Bincode::decodeBlock);
    }

    @Override
    public List<Utxo> spentBy(long height) {
        return rows.get(Column.UNDO, StoreCodec.key(height), () -> "undo data of block " + height, LedgerCodec::toUndo)
                .orElse(List.of());
    }

    @Override
    public Optional<OutputLock> lock(OutPoint outpoint) {
        Optional<OutputLock> recent = journal.lock(outpoint);
        return recent.isPresent() || rows.isKnownEmpty(Column.LOCKS)
                ? recent
                : rows.get(Column.LOCKS, Bincode.encode(outpoint), () -> "lock of " + outpoint, LedgerCodec::toLock);
    }

    @Override
    public Stream<OutPoint> lockedOutputs() {
        Set<OutPoint> recent = new HashSet<>(journal.lockedOutputs());
        Stream<OutPoint> evicted =
                rows.pages(Column.LOCKS, Bytes.EMPTY, OUTPUTS_PER_PAGE)
                        .flatMap(List::stream)
                        .map(row -> rows.decode(() -> "the key of a lock", row.key(), Bincode::decodeOutPoint));
        return Stream.concat(recent.stream(), evicted.filter(output -> !recent.contains(output)));
    }

    @Override
    public Optional<ClaimCertificate> claims(Hash txid) {
        return journal.claims(txid)
                .or(() ->
                        rows.get(Column.CLAIMS, txid.bytes(), () -> "claims of " + txid, ClaimCertificate::fromBytes));
    }

    @Override
    public Optional<Hash> rival(Hash txid) {
        return rows.get(Column.RIVALS, txid.bytes(), () -> "the rival of " + txid, Hash::new);
    }

    @Override
    public Optional<ClosingPause> pause() {
        return rows.get(Column.CONSENSUS, PAUSE, () -> "the pause for a closing block", ClosingPause::fromBytes);
    }

    @Override
    public long locksLostThrough() {
        return locksLostThrough(rows);
    }

    @Override
    public long lostHeadSlot() {
        return lostHeadSlot(rows);
    }

    /** The slot ends with the abstention, also if release 1.7.0 has ended that and left its row. */
    static long lostHeadSlot(RowReader rows) {
        return rows.get(Column.CONSENSUS, LOST_HEAD_SLOT, () -> "the slot of the lost head", StoreCodec::toHeight)
                .filter(_ -> abstainsThrough(rows) > 0)
                .orElse(0L);
    }

    static long locksLostThrough(RowReader rows) {
        return rows.get(Column.CONSENSUS, LOCKS_LOST, () -> "the height of the loss of locks", StoreCodec::toHeight)
                .orElse(0L);
    }

    @Override
    public Optional<FinalityCertificate> certificate(Hash txid) {
        return pendingCertificate(txid).or(() -> pageInBlock(txid).flatMap(page -> certificatePages.find(page, txid)));
    }

    private Optional<Long> pageInBlock(Hash txid) {
        return backlog.pending()
                .map(head -> Optional.ofNullable(head.pages().get(txid)).or(() -> index.page(txid)))
                .orElseGet(() -> index().page(txid));
    }

    @Override
    public Optional<FinalityCertificate> pendingCertificate(Hash txid) {
        Optional<FinalityCertificate> found = journal.unsealed(txid);
        if (found.isEmpty()) {
            found = journal.page(txid).flatMap(page -> certificatePages.find(page, txid));
        }
        return found.isPresent() || rows.isKnownEmpty(Column.FINALITY) ? found : standaloneCertificate(txid);
    }

    /** Returns a certificate that is stored in its own row. */
    Optional<FinalityCertificate> standaloneCertificate(Hash txid) {
        return rows.get(Column.FINALITY, txid.bytes(), () -> "certificate of " + txid, FinalityCertificate::fromBytes);
    }

    @Override
    public Stream<Transaction> pending() {
        return Stream.concat(
                journal.transactions().stream(),
                evicted().filter(transaction -> journal.transaction(transaction.txid()).isEmpty()));
    }

    @Override
    public Optional<ReportedPayment> reportedPayment(Hash txid) {
        return reported.find(txid);
    }

    @Override
    public Stream<ReportedPayment> reportedPayments() {
        return reported.all();
    }

    @Override
    public Optional<Hash> nextReported(Hash awaited, Hash after) {
        return reported.next(awaited, after);
    }

    /**
     * Counts what {@link #pending} returns, without decoding it. A payment that the journal evicts meanwhile may count
     * twice.
     */
    public LockedPayments lockedPayments() {
        LongSummaryStatistics sizes = journal.transactions().stream().mapToLong(Bincode::size).summaryStatistics();
        rows.pages(Column.PENDING, Bytes.EMPTY, PENDING_PER_PAGE)
                .flatMap(List::stream)
                .filter(row -> journal.transaction(new Hash(row.key())).isEmpty())
                .forEach(row -> sizes.accept(row.value().length()));
        return new LockedPayments(sizes.getCount(), sizes.getSum());
    }

    @Override
    public long pendingCount() {
        return journal.transactionCount() + evictedTxids().count();
    }

    @Override
    public Stream<Hash> pendingTxids() {
        return Stream.concat(journal.transactions().stream().map(Transaction::txid), evictedTxids());
    }

    private Stream<Hash> evictedTxids() {
        if (rows.isKnownEmpty(Column.PENDING)) {
            return Stream.empty();
        }
        Bytes end = Bytes.fromHex("ff".repeat(Hash.LENGTH + 1));
        return Stream.iterate(
                        rows.keys(Column.PENDING, Bytes.EMPTY, end, KEYS_PER_PAGE),
                        keys -> !keys.isEmpty(),
                        keys -> rows.keys(Column.PENDING, LedgerCodec.after(keys.getLast()), end, KEYS_PER_PAGE))
                .flatMap(List::stream)
                .map(Hash::new)
                .filter(txid -> journal.transaction(txid).isEmpty());
    }

    /** Returns the pending transactions that were evicted from the journal to their own rows. */
    Stream<Transaction> evicted() {
        return rows.pages(Column.PENDING, Bytes.EMPTY, PENDING_PER_PAGE)
                .flatMap(List::stream)
                .map(row ->
                        rows.decode(() -> "pending transaction " + row.key(), row.value(), Bincode::decodeTransaction));
    }

    @Override
    public Optional<Transaction> transaction(Hash txid) {
        return journal.transaction(txid)
                .or(() ->
                        rows.get(
                                Column.PENDING,
                                txid.bytes(),
                                () -> "pending transaction " + txid,
                                Bincode::decodeTransaction));
    }

    @Override
    public boolean isInBlock(Hash txid) {
        return backlog.pending()
                .map(head -> head.contains(txid) || oldIndex.location(txid).or(() -> index.location(txid)).isPresent())
                .orElseGet(() -> location(txid).isPresent());
    }

    @Override
    public boolean isSpent(OutPoint outpoint) {
        return spender(outpoint).isPresent();
    }

    @Override
    public long freeBytes() {
        return rows.freeBytes();
    }

    @Override
    public long adopted() {
        return adopted(rows);
    }

    static long adopted(RowReader rows) {
        return rows.get(Column.META, ADOPTED, () -> "the set of the locks", StoreCodec::toHeight).orElse(0L);
    }

    @Override
    public long abstainsThrough() {
        return abstainsThrough(rows);
    }

    static long abstainsThrough(RowReader rows) {
        return rows.get(Column.CONSENSUS, ABSTAINS, () -> "the end of the abstention", StoreCodec::toHeight).orElse(0L);
    }

    @Override
    public long adoptedBeforeRepair() {
        return adoptedBeforeRepair(rows);
    }

    static long adoptedBeforeRepair(RowReader rows) {
        return rows.get(
                        Column.CONSENSUS,
                        ADOPTED_BEFORE_REPAIR,
                        () -> "the set of the locks before a repair",
                        StoreCodec::toHeight)
                .orElse(0L);
    }

    @Override
    public Optional<RepairedStore> repaired() {
        return new RepairTable(rows).head();
    }

    @Override
    public Stream<FinalityCertificate> certificatesBeforeRepair() {
        return new RepairTable(rows).certificates();
    }

    /** Returns the rewind that the owner has declared, until it is complete. */
    Optional<PendingRewind> rewind() {
        return rows.get(Column.CONSENSUS, REWIND, () -> "the pending rewind", PendingRewind::fromBytes);
    }

    /** Returns the voters that have reported the end of this store's branch. */
    RewindWitnesses rewindWitnesses() {
        return rows.get(
                        Column.CONSENSUS,
                        REWIND_WITNESSES,
                        () -> "the witnesses of a rewind",
                        RewindWitnesses::fromBytes)
                .orElse(RewindWitnesses.NONE);
    }

    /** Returns this node's declarations, signatures and completed recoveries. */
    public RecoveryState recovery() {
        return rows.get(Column.CONSENSUS, RECOVERY, () -> "the recovery state", RecoveryState::fromBytes)
                .orElse(RecoveryState.NONE);
    }
}
