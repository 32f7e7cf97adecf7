package io.timecoin.node.finality.handover;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityStore;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.step.Step;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The {@link ReportedPayment}s. They are on disk, within a quota for each reporter, and on the heap only until they are written. */
final class ReportedPayments {
    /** Binary bytes of one reporter. An honest one has locked at most a full mempool, and as much that has expired. */
    static final long QUOTA_BYTES = 64_000_000;

    /** Binary bytes that may wait for their write. A payment beyond them is requested again. */
    private static final long MAX_UNWRITTEN_BYTES = 4_000_000;

    private final FinalityStore stored;
    private final Step<FinalityEffect> step;
    private final Map<PublicKey, Long> usedBytes = new TreeMap<>();

    /** What the store may not show yet; empty for a deletion. */
    private final Map<Hash, Optional<ReportedPayment>> unwritten = new TreeMap<>();

    private final Map<Hash, NavigableSet<Hash>> unwrittenByParent = new TreeMap<>();
    private long unwrittenBytes;

    ReportedPayments(FinalityStore stored, Step<FinalityEffect> step) {
        this.stored = stored;
        this.step = step;
    }

    /** Counts what earlier processes have stored, and passes each payment on. */
    void load(Consumer<ReportedPayment> visitor) {
        stored.reportedPayments()
                .forEach(payment -> {
                    charge(payment.reporter(), bytes(payment));
                    visitor.accept(payment);
                });
    }

    boolean isEmpty() {
        return usedBytes.isEmpty();
    }

    Optional<ReportedPayment> find(Hash txid) {
        if (isEmpty()) {
            return Optional.empty();
        }
        return unwritten.containsKey(txid) ? unwritten.get(txid) : stored.reportedPayment(txid);
    }

    /** The next txid that awaits the parent. It may have been removed since, so {@link #find} has the last word. */
    Optional<Hash> next(Hash parent, Hash after) {
        if (isEmpty()) {
            return Optional.empty();
        }
        NavigableSet<Hash> recent =
                unwrittenByParent.getOrDefault(parent, Collections.emptyNavigableSet());
        return Stream.concat(
                        stored.nextReported(parent, after).stream(),
                        Stream.ofNullable(recent.higher(after)))
                .min(Comparator.naturalOrder());
    }

    /** Stores a new payment, unless that exceeds a limit. */
    boolean offer(Transaction transaction, PublicKey reporter) {
        long bytes = Bincode.size(transaction);
        boolean fits =
                usedBytes.getOrDefault(reporter, 0L) + bytes <= QUOTA_BYTES
                        && unwrittenBytes + bytes <= MAX_UNWRITTEN_BYTES;
        if (fits) {
            add(new ReportedPayment(transaction, reporter, ReportedPayment.UNCHECKED));
        }
        return fits;
    }

    /** Stores a payment that is not stored, whatever the limits. */
    void add(ReportedPayment payment) {
        charge(payment.reporter(), bytes(payment));
        unwrittenBytes += bytes(payment);
        unwritten.put(payment.txid(), Optional.of(payment));
        unwrittenByParent
                .computeIfAbsent(payment.awaited(), _ -> new TreeSet<>())
                .add(payment.txid());
        step.add(new FinalityEffect.KeepReported(payment));
    }

    void remove(ReportedPayment payment) {
        charge(payment.reporter(), -bytes(payment));
        unwritten.put(payment.txid(), Optional.empty());
        step.add(new FinalityEffect.DeleteReported(payment.txid(), payment.awaited()));
    }

    /** Deletes all. For the step of a block, which is written before the next event. */
    void clear() {
        if (!isEmpty()) {
            usedBytes.clear();
            onWritten();
            step.add(new FinalityEffect.ClearReported());
        }
    }

    boolean hasUnwritten() {
        return !unwritten.isEmpty();
    }

    /** The store shows all earlier effects. */
    void onWritten() {
        unwritten.clear();
        unwrittenByParent.clear();
        unwrittenBytes = 0;
    }

    private void charge(PublicKey reporter, long bytes) {
        if (usedBytes.merge(reporter, bytes, Long::sum) <= 0) {
            usedBytes.remove(reporter);
        }
    }

    private static long bytes(ReportedPayment payment) {
        return Bincode.size(payment.transaction());
    }
}
