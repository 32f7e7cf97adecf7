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

/** Stores {@link ReportedPayment}s on disk, within a quota per reporter. They stay on the heap only until written. */
final class ReportedPayments {
    /** Serialized bytes per reporter. An honest one has locked at most a full mempool plus as much that expired. */
    static final long QUOTA_BYTES = 64_000_000;

    /** Maximum serialized bytes waiting to be written. A payment beyond the limit is requested again. */
    private static final long MAX_UNWRITTEN_BYTES = 4_000_000;

    private final FinalityStore stored;
    private final Step<FinalityEffect> step;
    private final Map<PublicKey, Long> usedBytes = new TreeMap<>();

    /** Changes that may not be visible in the store yet; an empty value is a deletion. */
    private final Map<Hash, Optional<ReportedPayment>> unwritten = new TreeMap<>();

    private final Map<Hash, NavigableSet<Hash>> unwrittenByParent = new TreeMap<>();
    private long unwrittenBytes;

    ReportedPayments(FinalityStore stored, Step<FinalityEffect> step) {
        this.stored = stored;
        this.step = step;
    }

    /** Charges the stored payments to their reporters' quotas and passes each to the visitor. */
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

    /** Returns the next txid waiting for the parent. It may have been removed since, so check with {@link #find}. */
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

    /** Stores a new payment, ignoring the limits. */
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

    /** Deletes all payments. Call it only in the step of a block, which is written before the next event. */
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

    /** Called once all earlier effects are visible in the store. */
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
