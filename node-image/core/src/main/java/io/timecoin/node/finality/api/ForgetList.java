package io.timecoin.node.finality.api;

import io.timecoin.node.crypto.Hash;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The payments that a node's owner agrees to forget when rule set 4 activates, provided that they are old and
 * contested.
 *
 * @param before also names every payment that the node locked before this time, because there may be too many to list
 */
public record ForgetList(Set<Hash> txids, Optional<Instant> before) {
    public static final ForgetList NONE = new ForgetList(Set.of(), Optional.empty());

    public ForgetList {
        txids = Set.copyOf(txids);
    }

    /** Whether it names a payment that was locked at this time. */
    public boolean names(Hash txid, Instant lockedAt) {
        return txids.contains(txid) || before.filter(lockedAt::isBefore).isPresent();
    }
}
