package io.timecoin.node.finality.handover;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.ForgetList;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.closing.KnownRivals;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.status.LockStatus;
import io.timecoin.node.step.Cooldown;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Prepares this voter's old locks for the block that activates rule set 4, which must hold their payments
 * (old-locks.md, Activating rule set 4). It sends them again, so that they become final or turn out to have a rival. No
 * block can hold two rivals, so those keep the activation waiting until the node's owner names them.
 *
 * <p>An attacker chooses the number of locks, so they are read from the disk again and again, and never listed in full.
 */
final class UnresolvedLocks {
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(10);

    /** A scan takes several reads for each payment that is not final, so a tick does only this much of it. */
    private static final int SCANNED_PER_TICK = 2_000;

    private static final long SCANNED_BYTES_PER_TICK = BlockRules.MAX_BLOCK_BYTES;

    /** The limits of one tick, which are those of a rebroadcast. */
    private static final int RESENT_PER_TICK = 500;

    private static final long RESENT_BYTES_PER_TICK = TransactionRules.MAX_BYTES;

    /**
     * @param isMarked whether a lock handover has found a rival
     */
    private record Entry(Hash txid, Instant since, boolean isMarked) {}

    /** The payments that the activation waits for: their number, and as many of each kind as a status lists. */
    private static final class Awaited {
        final List<LockStatus.Unresolved> contested = new ArrayList<>();
        final List<LockStatus.Unresolved> others = new ArrayList<>();
        long count;

        void add(Entry entry, boolean isContested) {
            count++;
            List<LockStatus.Unresolved> kind = isContested ? contested : others;
            if (kind.size() < LockStatus.LISTED) {
                kind.add(new LockStatus.Unresolved(entry.txid().toHex(), isContested, entry.since()));
            }
        }

        List<LockStatus.Unresolved> listed() {
            return Stream.concat(contested.stream(), others.stream()).limit(LockStatus.LISTED).toList();
        }
    }

    private final FinalityChain chain;
    private final Mempool mempool;
    private final BufferedStore store;
    private final LockedTransactions locked;
    private final KnownRivals rivals;
    private final Consumer<Transaction> admit;
    private final Step<FinalityEffect> step;

    private final DebtIndex index;

    /** The index costs reads for each payment, so it begins only when payments are named or the activation is near. */
    private boolean isIndexing;

    private ForgetList named = ForgetList.NONE;
    private Awaited awaited = new Awaited();
    private Awaited found = new Awaited();
    private Optional<Instant> scannedAt = Optional.empty();
    private Iterator<Transaction> unscanned = Collections.emptyIterator();
    private Instant resentAt = Instant.MIN;
    private Iterator<Hash> unsent = Collections.emptyIterator();
    private boolean mayActivate;

    /**
     * @param admit takes a locked payment into the mempool, which sends and approves it again
     */
    UnresolvedLocks(
            FinalityChain chain,
            Mempool mempool,
            BufferedStore store,
            LockedTransactions locked,
            KnownRivals rivals,
            Consumer<Transaction> admit,
            Step<FinalityEffect> step) {
        this.chain = chain;
        this.mempool = mempool;
        this.store = store;
        this.locked = locked;
        this.rivals = rivals;
        this.admit = admit;
        this.index = new DebtIndex(chain, store);
        this.step = step;
    }

    void name(ForgetList payments) {
        if (payments.equals(named)) {
            return;
        }
        named = payments;
        rebuildIndex();
    }

    private void rebuildIndex() {
        isIndexing = true;
        discardScan();
        if (isActivationNext()) {
            beginScan();
        }
    }

    private void discardScan() {
        index.clear();
        scannedAt = Optional.empty();
        unscanned = Collections.emptyIterator();
    }

    /** Follows the store's latest writes, before it empties its buffer. */
    void written() {
        if (!isIndexing) {
            return;
        }
        if (store.hasUnwrittenContest()) {
            // The lock that led to a payment may be gone.
            discardScan();
        } else {
            store.unwrittenPayments()
                    .flatMap(txid -> locked.find(txid).stream())
                    .forEach(payment -> index(payment, isForgotten(payment)));
        }
    }

    void committed(Block block) {
        if (isIndexing) {
            index.committed(block);
        }
    }

    /** A certificate that does not count now may count again, without any write. */
    private void index(Transaction payment, boolean isForgotten) {
        if (isIndexing
                && (!isForgotten || store.pendingCertificateOfAnyBranch(payment.txid()).isPresent())
                && !locked.isDecided(payment)) {
            index.add(payment);
        }
    }

    void setMayActivate(boolean may) {
        mayActivate = may;
        if (may && !isIndexing) {
            rebuildIndex();
        }
    }

    /** Whether the voters are sending each other their old locks. */
    boolean isResending() {
        return mayActivate;
    }

    /**
     * @param isPaused whether a closing block is being decided. A rival that is sent now could reach a voter in the
     *     next set, and freeze its coin again
     */
    void tick(boolean isPaused) {
        if (!isActivationNext()) {
            return;
        }
        if (unscanned.hasNext()) {
            scan();
        } else if (scannedAt.filter(at -> Cooldown.isRunning(at, SCAN_INTERVAL, step.now())).isEmpty()) {
            beginScan();
        }
        if (mayActivate && !isPaused) {
            resend();
        }
    }

    private boolean isActivationNext() {
        return chain.rules().next().filter(RuleSet::hasClaims).isPresent();
    }

    private void beginScan() {
        found = new Awaited();
        index.beginScan();
        unscanned = store.pending().iterator();
        scan();
    }

    private void scan() {
        int count = 0;
        long bytes = 0;
        while (count < SCANNED_PER_TICK && bytes < SCANNED_BYTES_PER_TICK && unscanned.hasNext()) {
            Transaction payment = unscanned.next();
            if (!isFinalInMempool(payment)) {
                count++;
                bytes += Bincode.size(payment);
                examine(payment);
            } else if (isIndexing) {
                index.list(payment.txid());
            }
        }
        if (!unscanned.hasNext()) {
            endScan();
        }
    }

    private void examine(Transaction payment) {
        Optional<Entry> unresolved = Optional.of(payment).filter(this::isUnresolved).map(this::entryOf);
        boolean isForgotten = unresolved.filter(this::isForgotten).isPresent();
        if (!isForgotten) {
            unresolved.ifPresent(this::note);
        }
        index(payment, isForgotten);
    }

    private void note(Entry entry) {
        if (isOld(entry) || isContested(entry)) {
            found.add(entry, isContested(entry));
        }
    }

    private void endScan() {
        scannedAt = Optional.of(step.now());
        unscanned = Collections.emptyIterator();
        awaited = found;
        index.endScan();
    }

    private boolean isFinalInMempool(Transaction payment) {
        return mempool.find(payment.txid()).filter(PendingTransaction::isFinal).isPresent();
    }

    private boolean isUnresolved(Transaction payment) {
        return !isFinalInMempool(payment)
                && !locked.hasFinalConflict(payment)
                && !locked.isDecided(payment)
                && store.pendingCertificate(payment.txid()).isEmpty();
    }

    private Entry entryOf(Transaction payment) {
        long newest = 0;
        boolean isMarked = false;
        for (OutPoint spend : payment.spends()) {
            Optional<OutputLock> lock = store.lock(spend);
            newest = Math.max(newest, lock.map(OutputLock::lockedAt).orElse(0L));
            isMarked |= lock.filter(held -> held.isContested(spend)).isPresent();
        }
        return new Entry(payment.txid(), Instant.ofEpochSecond(newest), isMarked);
    }

    private void resend() {
        if (!unsent.hasNext() && !Cooldown.isRunning(resentAt, SCAN_INTERVAL, step.now())) {
            resentAt = step.now();
            unsent = store.pendingTxids().iterator();
        }
        int count = 0;
        long bytes = 0;
        while (count < RESENT_PER_TICK && bytes < RESENT_BYTES_PER_TICK && unsent.hasNext()) {
            Hash txid = unsent.next();
            // The others in the mempool are final, or have their own rebroadcasts.
            if (mempool.find(txid).map(PendingTransaction::isReturned).orElse(true)) {
                Optional<Transaction> due = locked.find(txid).filter(this::isUnresolved);
                due.ifPresent(this::resend);
                count++;
                bytes += due.map(Bincode::size).orElse(0L);
            }
        }
    }

    /**
     * A contested payment only tells the other side of its rival, and stays out of the mempool. So does one for which
     * the mempool has no room. Any other stays only briefly, because its rival may be about to show.
     */
    private void resend(Transaction payment) {
        if (mempool.find(payment.txid()).isEmpty()
                && !isContested(entryOf(payment))
                && store.lockedAt(payment).isPresent()) {
            admit.accept(payment);
            Optional<PendingTransaction> admitted = mempool.find(payment.txid());
            if (admitted.isPresent()) {
                admitted.get().setReturned(!admitted.get().awaitsReapproval());
                return;
            }
        }
        step.add(new FinalityEffect.Relay(payment));
    }

    /** Lazily returns the payments that a lock report would list, less the forgotten ones. */
    Stream<Transaction> debts(List<Transaction> proposed) {
        return isIndexing
                ? index.debts(proposed, this::debt)
                : store.pendingTxids().flatMap(txid -> debt(txid).stream());
    }

    boolean knowsDebts() {
        return !isIndexing || (index.isComplete() && !store.hasUnwrittenContest());
    }

    private Optional<Transaction> debt(Hash txid) {
        return locked.findUndecided(txid).filter(payment -> !isForgotten(payment));
    }

    /**
     * Whether the activation may leave the payment out. An offline payee may hold its certificate, so that takes
     * consent.
     */
    private boolean isForgotten(Transaction payment) {
        return isUnresolved(payment) && isForgotten(entryOf(payment));
    }

    private boolean isForgotten(Entry entry) {
        return isNamed(entry) && isOld(entry) && isContested(entry);
    }

    private boolean isNamed(Entry entry) {
        return named.names(entry.txid(), entry.since());
    }

    private boolean isOld(Entry entry) {
        return entry.since().plus(chain.settleTimes().after()).isBefore(step.now());
    }

    private boolean isContested(Entry entry) {
        return entry.isMarked() || rivals.of(entry.txid()).isPresent();
    }

    /** Whether a contested payment keeps the activation waiting, or may, or the debts are too many to list. */
    boolean blocksActivation() {
        return scannedAt.isEmpty() || !awaited.contested.isEmpty() || !knowsDebts();
    }

    LockStatus status(boolean isClosing) {
        return new LockStatus(isClosing, 0, Optional.empty(), awaited.count, awaited.listed());
    }
}
