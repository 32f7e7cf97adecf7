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
 * The parts of one voter's lock report that have arrived so far, with the txids of the listed payments that this node
 * still has to fetch.
 *
 * <p>The number of those txids is limited. A report that exceeds the limit is truncated, and never counts as complete.
 * The node still fetches the payments that it has noted, so fewer are missing when the voter sends the report again.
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

    /** Creates the empty report that this part belongs to. */
    ReceivedReport(LockReport part) {
        this.voter = part.voter();
        this.whole = part.whole();
        this.parts = part.parts();
        this.takenOver = part.takenOver().isPresent();
        // Start at a different txid per reporter, so they are not all asked for the same payments.
        Hash first = new Hash(voter.bytes());
        this.missing =
                new TreeSet<>(
                        Comparator.comparing((Hash txid) -> txid.compareTo(first) < 0)
                                .thenComparing(Comparator.naturalOrder()));
    }

    PublicKey voter() {
        return voter;
    }

    /** Whether the report lists the locks of all voters, not only the reporter's. */
    boolean hasTakenOver() {
        return takenOver;
    }

    /** Whether all parts, and all payments they list, have arrived. */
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

    /**
     * @param limit maximum number of missing txids to keep
     */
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

    /** Whether a part or a payment has arrived since {@link #nextRequest}. */
    boolean hasProgressed() {
        return progressed;
    }

    /** Returns the missing payments to request from the voter; empty if there are none. */
    List<Hash> nextRequest() {
        progressed = false;
        return missing.stream().limit(ApprovalBatch.MAX_TRANSACTIONS).toList();
    }
}
