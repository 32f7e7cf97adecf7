package io.timecoin.node.shutdown;

import io.timecoin.node.crypto.PublicKey;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Grants one shutdown request at a time, including this node's own. A shutdown needs grants from more than half of the
 * voters, so two concurrent shutdowns would need some voter to grant both.
 */
final class ShutdownGrant {
    private record Grant(PublicKey holder, long question) {}

    private final SortedSet<PublicKey> gone = new TreeSet<>();
    private Optional<Grant> given = Optional.empty();
    private boolean remembersAll;

    /** Allows grants, because any grant from before this process started has expired. */
    void enable() {
        remembersAll = true;
    }

    /** Grants the request, unless another masternode holds the grant or one from before a restart may be valid. */
    boolean tryGrant(PublicKey holder, long question) {
        if (!remembersAll || given.filter(yes -> !yes.holder().equals(holder)).isPresent()) {
            return false;
        }
        given = Optional.of(new Grant(holder, question));
        return true;
    }

    /** Releases the grant of a withdrawn request. */
    void release(PublicKey holder, long question) {
        given = given.filter(yes -> !yes.equals(new Grant(holder, question)));
    }

    /** Expires the grant. */
    void expire() {
        given = Optional.empty();
    }

    /** Releases the grant of a masternode that is stopping, and lists it as gone so that others do not count on it. */
    void saidGoodbye(PublicKey member) {
        given = given.filter(yes -> !yes.holder().equals(member));
        gone.add(member);
    }

    /** Stops listing a masternode as gone, because no open request can still count on it. */
    void goodbyeExpired(PublicKey member) {
        gone.remove(member);
    }

    /** Returns the masternodes that have recently announced their shutdown. */
    SortedSet<PublicKey> gone() {
        return Collections.unmodifiableSortedSet(gone);
    }
}
