package io.timecoin.node.finality.handover;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.FinalityChain;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.finality.store.BufferedStore;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Stores {@link ReportedPayment}s on disk, within a quota per reporter. */
final class ReportedPayments {
    /** Serialized bytes per reporter that any disk must hold: a full mempool, and more that has expired. */
    private static final long MIN_QUOTA_BYTES = 64_000_000;

    /**
     * A reporter gets a voter's share of the free disk, divided by this, because the takeover copies its payments into
     * locks.
     */
    private static final int DISK_DIVISOR = 2;

    /** Maximum serialized bytes waiting to be written. A payment beyond the limit is requested again. */
    private static final long MAX_UNWRITTEN_BYTES = 4_000_000;

    private final FinalityChain chain;
    private final BufferedStore store;
    private final Map<PublicKey, Long> usedBytes = new TreeMap<>();

    ReportedPayments(FinalityChain chain, BufferedStore store) {
        this.chain = chain;
        this.store = store;
    }

    /** Charges the stored payments to their reporters' quotas and passes each to the visitor. */
    void load(Consumer<ReportedPayment> visitor) {
        store.reportedPayments()
                .forEach(payment -> {
                    charge(payment.reporter(), bytes(payment));
                    visitor.accept(payment);
                });
    }

    boolean isEmpty() {
        return usedBytes.isEmpty();
    }

    Optional<ReportedPayment> find(Hash txid) {
        return isEmpty() ? Optional.empty() : store.reportedPayment(txid);
    }

    /** Returns the next txid waiting for the parent. It may have been removed since, so check with {@link #find}. */
    Optional<Hash> next(Hash parent, Hash after) {
        return isEmpty() ? Optional.empty() : store.nextReported(parent, after);
    }

    /** Stores a new payment, unless that exceeds a limit. */
    boolean offer(Transaction transaction, PublicKey reporter) {
        long bytes = Bincode.size(transaction);
        boolean fits =
                isWithinQuota(usedBytes.getOrDefault(reporter, 0L) + bytes)
                        && store.unwrittenReportedBytes() + bytes <= MAX_UNWRITTEN_BYTES;
        if (fits) {
            add(new ReportedPayment(transaction, reporter, ReportedPayment.UNCHECKED));
        }
        return fits;
    }

    /**
     * Locks that never become final add up without bound, so a handover that waits for them may use a share of the
     * disk.
     */
    private boolean isWithinQuota(long bytes) {
        return bytes <= MIN_QUOTA_BYTES
                || (store.adopted() < chain.set()
                        && bytes <= store.freeBytes() / DISK_DIVISOR / chain.members().size());
    }

    /** Stores a new payment, ignoring the limits. */
    void add(ReportedPayment payment) {
        charge(payment.reporter(), bytes(payment));
        store.saveReported(payment);
    }

    void remove(ReportedPayment payment) {
        charge(payment.reporter(), -bytes(payment));
        store.deleteReported(payment);
    }

    /** Deletes all payments. */
    void clear() {
        if (!isEmpty()) {
            usedBytes.clear();
            store.clearReported();
        }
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
