package io.timecoin.node.finality.handover;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.finality.store.BufferedStore;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Stores {@link ReportedPayment}s on disk, within a quota per reporter. */
final class ReportedPayments {
    /** Serialized bytes per reporter. An honest one has locked at most a full mempool plus as much that expired. */
    static final long QUOTA_BYTES = 64_000_000;

    /** Maximum serialized bytes waiting to be written. A payment beyond the limit is requested again. */
    private static final long MAX_UNWRITTEN_BYTES = 4_000_000;

    private final BufferedStore store;
    private final Map<PublicKey, Long> usedBytes = new TreeMap<>();

    ReportedPayments(BufferedStore store) {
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
                usedBytes.getOrDefault(reporter, 0L) + bytes <= QUOTA_BYTES
                        && store.unwrittenReportedBytes() + bytes <= MAX_UNWRITTEN_BYTES;
        if (fits) {
            add(new ReportedPayment(transaction, reporter, ReportedPayment.UNCHECKED));
        }
        return fits;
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
