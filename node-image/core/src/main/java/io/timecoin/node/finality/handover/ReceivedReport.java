package io.timecoin.node.finality.handover;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * One voter's lock report, as far as it has come. Only the txids of missing payments are kept, up to a limit. A report with more
 * is truncated and never complete, but its next copy lacks fewer.
 */
final class ReceivedReport {
    private final PublicKey voter;
    private final Hash whole;
    private final int parts;
    private final boolean takenOver;
    private final BitSet received = new BitSet();
    private final NavigableSet<Hash> missing;
    private boolean truncated;
    private boolean progressed;

    /** An empty report, to which this part belongs. */
    ReceivedReport(LockReport part) {
        this.voter = part.voter();
        this.whole = part.whole();
        this.parts = part.parts();
        this.takenOver = part.takenOver().isPresent();
        // Each reporter starts elsewhere, so that they are not all asked for the same payments.
        Hash first = new Hash(voter.bytes());
        this.missing =
                new TreeSet<>(
                        Comparator.comparing((Hash txid) -> txid.compareTo(first) < 0)
                                .thenComparing(Comparator.naturalOrder()));
    }

    PublicKey voter() {
        return voter;
    }

    /** Whether the voter reports the locks of all, not only its own. */
    boolean hasTakenOver() {
        return takenOver;
    }

    /** Whether all parts are here, with all the payments that they name. */
    boolean isComplete() {
        return !truncated && missing.isEmpty() && received.cardinality() == parts;
    }

    /** Whether the part belongs to a newer report, or to the next copy of a truncated one. */
    boolean isReplacedBy(LockReport part) {
        return !whole.equals(part.whole())
                || parts != part.parts()
                || takenOver != part.takenOver().isPresent()
                || (truncated && received.get(part.part()));
    }

    /** @param limit missing txids to keep */
    void add(LockReport part, Predicate<Hash> isHeld, int limit) {
        if (received.get(part.part())) {
            return;
        }
        received.set(part.part());
        progressed = true;
        part.txids().stream().filter(isHeld.negate()).forEach(missing::add);
        while (missing.size() > limit) {
            missing.removeLast();
            truncated = true;
        }
    }

    boolean lacks(Hash txid) {
        return missing.contains(txid);
    }

    void onHeld(Hash txid) {
        progressed |= missing.remove(txid);
    }

    /** Whether a part or a payment has come since {@link #nextRequest}. */
    boolean hasProgressed() {
        return progressed;
    }

    /** The missing payments to ask the voter for; empty if there are none. */
    List<Hash> nextRequest() {
        progressed = false;
        return missing.stream().limit(ApprovalBatch.MAX_TRANSACTIONS).toList();
    }
}
