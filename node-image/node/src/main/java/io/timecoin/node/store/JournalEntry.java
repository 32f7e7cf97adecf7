package io.timecoin.node.store;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import java.util.List;

/** One change to what a node keeps about payments that are in no block yet. A row of the {@link Journal} is a list of them. */
sealed interface JournalEntry {
    /**
     * Every input of the transaction is locked for it.
     *
     * @param lockedAt seconds since 1970
     */
    record Locked(Transaction transaction, long lockedAt) implements JournalEntry {}

    /**
     * The output is locked for no transaction at all.
     *
     * @param lockedAt seconds since 1970
     */
    record Contested(OutPoint outpoint, long lockedAt) implements JournalEntry {}

    /** Certificates that are in no page yet, at most as many as one holds. */
    record Certified(List<FinalityCertificate> certificates) implements JournalEntry {}

    /** The certificates of these transactions are in a page now. */
    record Sealed(long page, List<Hash> txids) implements JournalEntry {}

    /** A block carries these transactions and spends these outputs. */
    record Decided(List<Hash> txids, List<OutPoint> spent) implements JournalEntry {}
}
