package io.timecoin.node.store;

import io.timecoin.node.certificate.finality.ClaimCertificate;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.consensus.ConsensusRecord;
import io.timecoin.node.core.consensus.Abstention;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.ClosingPause;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.api.RepairedStore;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.masternode.MembershipCodec;
import io.timecoin.node.recovery.RecoveryState;
import io.timecoin.node.store.codec.CertificatePage;
import io.timecoin.node.store.codec.LedgerCodec;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.Database;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.store.table.CertificatePageTable;
import io.timecoin.node.store.table.RepairTable;
import io.timecoin.node.store.table.ReportedPaymentTable;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a key takes from its store into the one that replaces it: its consensus record, recovery state, pause, locks,
 * claimed and approved transactions with their claims, the certificates of those that are final, the reported payments
 * that wait for their check, and the {@link Abstention} that stands in for the blocks left behind.
 */
public final class SigningState {
    /** The state of a key that has no store. */
    static final SigningState NONE = new SigningState(List.of(), Optional.empty(), 0, 0);

    /** One faulty voter can report 64 MB, so the reported payments are copied in batches of this size. */
    private static final int COPIED_AT_ONCE_BYTES = 4_000_000;

    private final List<Entry> entries;

    /** The database whose reported payments are kept; empty if there are none, or one is unreadable. */
    private final Optional<Path> reportedIn;

    private final long abstainsThrough;

    /** The latest voter set whose lock handover these locks reflect. */
    private final long adopted;

    /** A row with its column. */
    record Entry(Column column, Bytes key, Bytes value) {
        void put(RowWriter writes) {
            writes.put(column, key, value);
        }
    }

    private SigningState(List<Entry> entries, Optional<Path> reportedIn, long abstainsThrough, long adopted) {
        this.reportedIn = reportedIn;
        this.entries = List.copyOf(entries);
        this.abstainsThrough = abstainsThrough;
        this.adopted = adopted;
    }

    /**
     * Reads it from a database that may be damaged elsewhere.
     *
     * @param forget leave out the parts that are unreadable
     * @throws StoreException if a part is unreadable, unless {@code forget} is set
     */
    static SigningState read(Path directory, Path place, Genesis genesis, boolean forget) {
        Reader reader = new Reader(directory, genesis, forget);
        Optional<Database> opened = reader.signingPart(() -> Database.open(place));
        if (opened.isEmpty()) {
            long due = heightDue(genesis);
            return new SigningState(
                    List.of(locksLost(Abstention.locksLostThrough(due))),
                    Optional.empty(),
                    Abstention.afterLoss(0, due),
                    0);
        }
        try (Database database = opened.get()) {
            return reader.read(database, place);
        }
    }

    /** Copies the reported payments into the new database, which must not have replaced the old one yet. */
    public void copyReportedPayments(Database staged) {
        if (reportedIn.isEmpty()) {
            return;
        }
        try (Database old = Database.open(reportedIn.get())) {
            Iterator<ReportedPayment> payments = new ReportedPaymentTable(old.rows()).all().iterator();
            while (payments.hasNext()) {
                staged.write(writes -> {
                    while (payments.hasNext() && writes.bytes() < COPIED_AT_ONCE_BYTES) {
                        ReportedPaymentTable.put(writes, payments.next());
                    }
                });
            }
        }
    }

    /** Adds all but the {@linkplain #copyReportedPayments reported payments} to a write of the new store. */
    public void put(RowWriter writes) {
        entries.forEach(entry -> entry.put(writes));
        if (abstainsThrough > 0) {
            writes.put(Column.CONSENSUS, LedgerStore.ABSTAINS, StoreCodec.key(abstainsThrough));
        }
    }

    /**
     * Adds it to a restored backup. The key's locks replace the backup's, so a lock handover counts as complete only if
     * both stores had completed it: otherwise the key would approve a spend that it had locked before a conflicting one
     * became final.
     */
    void putIntoBackup(RowReader backup, RowWriter writes) {
        put(writes);
        long common = Math.min(adopted, LedgerStore.adopted(backup));
        writes.put(Column.META, LedgerStore.ADOPTED, StoreCodec.key(common));
    }

    private static Entry locksLost(long through) {
        return new Entry(Column.CONSENSUS, LedgerStore.LOCKS_LOST, StoreCodec.key(through));
    }

    private static long heightDue(Genesis genesis) {
        return Abstention.heightDue(genesis, Instant.now());
    }

    /** Reads each part by itself, so that damage to one does not cost the others. */
    private static final class Reader {
        private final Path directory;
        private final Genesis genesis;
        private final boolean forget;
        private boolean hasForgotten;

        Reader(Path directory, Genesis genesis, boolean forget) {
            this.directory = directory;
            this.genesis = genesis;
            this.forget = forget;
        }

        SigningState read(Database database, Path place) {
            RowReader rows = database.rows();
            List<Entry> entries = new ArrayList<>();
            for (Column column : List.of(Column.CONSENSUS, Column.LOCKS, Column.PENDING, Column.CLAIMS)) {
                entries.addAll(entries(rows, column));
            }
            // The journal's rows come last, because they are newer.
            signingPart(() -> Journal.read(rows).evictBelow(Long.MAX_VALUE).signingState()).ifPresent(entries::addAll);
            if (entries.stream().anyMatch(Reader::isLockOfOneSet)) {
                entries.add(StorageFormats.withClaims());
            }
            long stored = signingPart(() -> LedgerStore.abstainsThrough(rows)).orElse(0L);
            long lostThrough = signingPart(() -> LedgerStore.locksLostThrough(rows)).orElse(0L);
            long adopted = unlessDamaged(() -> LedgerStore.adopted(rows)).orElse(0L);
            long adoptedBefore = signingPart(() -> LedgerStore.adoptedBeforeRepair(rows)).orElse(0L);
            Optional<Membership> membership = membership(rows);
            // The first set of a branch needs no handover, so none is stored.
            long firstSet = membership.map(found -> found.branch().firstSet()).orElse(0L);
            long everAdopted = Math.max(Math.max(adopted, firstSet), adoptedBefore);
            entries.removeIf(entry -> entry.column() == Column.CONSENSUS && isRewritten(entry.key()));
            // It vouches for the locks, which may just have been dropped.
            if (everAdopted > 0 && !hasForgotten && !isOfAnotherChain(rows)) {
                entries.add(
                        new Entry(Column.CONSENSUS, LedgerStore.ADOPTED_BEFORE_REPAIR, StoreCodec.key(everAdopted)));
            }
            Optional<ConsensusRecord> record =
                    signingPart(() -> ChainStore.consensusRecord(rows)).flatMap(found -> found);

            Optional<Long> head = isOfAnotherChain(rows) ? Optional.of(0L) : head(rows);
            // Without a readable head, the store may have any number of blocks.
            boolean hasAllLocks =
                    !hasForgotten
                            && !Abstention.mayHaveLostLocks(
                                    stored,
                                    adoptedBefore,
                                    head.orElse(Long.MAX_VALUE),
                                    membership.map(Membership::number).orElse(0L));
            Optional<Path> reportedIn = Optional.empty();
            if (isOfAnotherChain(rows)) {
                entries.removeIf(entry -> entry.column() == Column.CONSENSUS && isOfOneChain(entry.key()));
            } else {
                entries.addAll(certificates(database, entries));
                Optional<Long> reported = unlessDamaged(() -> countReportedPayments(rows));
                reportedIn = reported.filter(count -> count > 0).map(_ -> place);
                RepairedStore reached = reached(rows, adopted, hasAllLocks && reported.isPresent());
                entries.add(new Entry(Column.CONSENSUS, RepairTable.HEAD, reached.toBytes()));
                if (reached.isWhole()) {
                    entries.add(new Entry(Column.META, RepairTable.WHOLE, Bytes.EMPTY));
                }
            }
            if (head.isPresent() && hasAllLocks) {
                return new SigningState(entries, reportedIn, Abstention.afterRepair(stored, head.get()), adopted);
            }
            // The store's own heights count too, in case the clock is behind.
            long known =
                    Math.max(
                            Math.max(head.orElse(0L), record.map(ConsensusRecord::height).orElse(0L)),
                            heightDue(genesis));
            if (!hasAllLocks) {
                entries.add(locksLost(Math.max(lostThrough, Abstention.locksLostThrough(known))));
            }
            return new SigningState(entries, reportedIn, Abstention.afterLoss(stored, known), 0);
        }

        private static boolean isLockOfOneSet(Entry entry) {
            return entry.column() == Column.LOCKS && LedgerCodec.toLock(entry.value()).set() != OutputLock.NO_SET;
        }

        private static boolean isOfOneChain(Bytes key) {
            return RepairTable.isPage(key) || key.equals(LedgerStore.PAUSE) || key.equals(LedgerStore.LOCKS_LOST);
        }

        /** A declared rewind is about the blocks that the repair replaces. */
        private static boolean isRewritten(Bytes key) {
            return key.equals(LedgerStore.ADOPTED_BEFORE_REPAIR)
                    || key.equals(RepairTable.HEAD)
                    || key.equals(LedgerStore.REWIND)
                    || key.equals(LedgerStore.REWIND_WITNESSES);
        }

        /**
         * A lock handover counts on these, although they hold no lock yet. Decoding finds a damaged one, which would
         * make the new store unusable too.
         */
        private static long countReportedPayments(RowReader rows) {
            return new ReportedPaymentTable(rows).all().count();
        }

        private RepairedStore reached(RowReader rows, long adopted, boolean isAllKept) {
            RepairedStore now =
                    unlessDamaged(() -> rows.get(Column.META, MetaKeys.HEAD, () -> "the head", StoreCodec::toHead))
                            .flatMap(found -> found)
                            .map(head -> new RepairedStore(head.height(), head.hash(), adopted, true))
                            .orElseGet(() -> new RepairedStore(0, genesis.hash(), 0, false));
            RepairedStore known =
                    unlessDamaged(new RepairTable(rows)::head)
                            .flatMap(found -> found)
                            .map(earlier -> earlier.followedBy(now))
                            .orElse(now);
            // It vouches for the locks and the reported payments, which may just have been dropped.
            return isAllKept ? known : known.withoutHandover();
        }

        /** Returns the readable certificates of the payments among these rows, in their order. */
        private static List<Entry> certificates(Database database, List<Entry> kept) {
            RowReader rows = database.rows();
            Stream<FinalityCertificate> found =
                    unlessDamaged(() ->
                                    new LedgerStore(
                                            rows,
                                            Journal.read(rows),
                                            new CertificatePageTable(rows),
                                            new IndexBacklog(database)))
                            .stream()
                            .flatMap(ledger ->
                                    kept.stream()
                                            .filter(entry -> entry.column() == Column.PENDING)
                                            .map(entry -> new Hash(entry.key()))
                                            .distinct()
                                            .flatMap(txid ->
                                                    unlessDamaged(() -> ledger.pendingCertificate(txid))
                                                            .flatMap(one -> one)
                                                            .stream()));
            return RepairTable.pages(found).stream()
                    .map(page -> new Entry(Column.CONSENSUS, page.key(), page.value()))
                    .toList();
        }

        /** Returns empty for a part that is damaged and may be forgotten. */
        <T> Optional<T> signingPart(Supplier<T> part) {
            try {
                return Optional.of(part.get());
            } catch (StoreException e) {
                requireDamage(e);
                if (!forget) {
                    throw StoreException.votesUnreadable(directory, e);
                }
                hasForgotten = true;
                return Optional.empty();
            }
        }

        private List<Entry> entries(RowReader rows, Column column) {
            return signingPart(() -> rows.scan(column, Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE))
                    .orElse(List.of())
                    .stream()
                    .map(row -> new Entry(column, row.key(), row.value()))
                    .filter(entry -> signingPart(() -> decode(rows, entry)).isPresent())
                    .toList();
        }

        /** A damaged row would make the new store unusable too. A row of a later release is kept as it is. */
        private static Object decode(RowReader rows, Entry entry) {
            Supplier<String> what = () -> "row " + entry.key() + " of the signing state";
            if (entry.column() == Column.LOCKS) {
                return rows.decode(what, entry.value(), LedgerCodec::toLock);
            } else if (entry.column() == Column.PENDING) {
                return rows.decode(what, entry.value(), Bincode::decodeTransaction);
            } else if (entry.column() == Column.CLAIMS) {
                return rows.decode(what, entry.value(), ClaimCertificate::fromBytes);
            } else if (entry.key().equals(LedgerStore.PAUSE)) {
                return rows.decode(what, entry.value(), ClosingPause::fromBytes);
            } else if (entry.key().equals(LedgerStore.LOCKS_LOST)) {
                return rows.decode(what, entry.value(), StoreCodec::toHeight);
            } else if (entry.key().equals(LedgerStore.RECOVERY)) {
                return rows.decode(what, entry.value(), RecoveryState::fromBytes);
            } else if (RepairTable.isPage(entry.key())) {
                return rows.decode(what, entry.value(), CertificatePage::decode);
            } else if (entry.key().equals(StoreFiles.RECORD)) {
                return ChainStore.consensusRecord(rows);
            }
            return entry;
        }

        private boolean isOfAnotherChain(RowReader rows) {
            return unlessDamaged(() -> rows.get(Column.META, StoreFiles.GENESIS_KEY))
                    .flatMap(found -> found)
                    .filter(found -> found.length() == Hash.LENGTH)
                    .filter(found -> !found.equals(genesis.hash().bytes()))
                    .isPresent();
        }

        /** Returns the height of the head; 0 for a store that has no blocks yet, and empty if the head is damaged. */
        private static Optional<Long> head(RowReader rows) {
            return unlessDamaged(() ->
                            rows.get(Column.META, MetaKeys.HEAD, () -> "the head", StoreCodec::toHead)
                                    .map(ChainState::height)
                                    .or(() -> hasBlocks(rows) ? Optional.empty() : Optional.of(0L)))
                    .flatMap(found -> found);
        }

        /** Returns the membership after the head; empty if it is damaged, or that of the genesis. */
        private static Optional<Membership> membership(RowReader rows) {
            return unlessDamaged(() ->
                            rows.get(Column.META, MetaKeys.MEMBERSHIP, () -> "the masternodes", MembershipCodec::read))
                    .flatMap(found -> found);
        }

        private static boolean hasBlocks(RowReader rows) {
            return !rows.scan(Column.CERTIFICATES, Bytes.EMPTY, Bytes.EMPTY, 1).isEmpty();
        }

        /** For values that a cautious assumption can replace, so that their damage needs no consent. */
        private static <T> Optional<T> unlessDamaged(Supplier<T> value) {
            try {
                return Optional.of(value.get());
            } catch (StoreException e) {
                requireDamage(e);
                return Optional.empty();
            }
        }

        private static void requireDamage(StoreException failure) {
            if (failure.reason() != StoreException.Reason.CORRUPT) {
                throw failure;
            }
        }
    }
}
