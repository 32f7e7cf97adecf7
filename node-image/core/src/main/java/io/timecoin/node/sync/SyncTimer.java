package io.timecoin.node.sync;

import io.timecoin.node.peers.api.ConnectionId;

/** The timers of block sync. */
public sealed interface SyncTimer {
    /** The initial height query has timed out; the node continues with the responses it has. */
    record InitialQueryExpired() implements SyncTimer {}

    /** Downloaded blocks are ready to append; fires immediately. */
    record BlocksArrived() implements SyncTimer {}

    /** A block request has timed out. */
    record RequestExpired(ConnectionId peer, long startHeight) implements SyncTimer {}

    /** The {@link MembershipBackfill} may take its next step. */
    record NextChangeDue() implements SyncTimer {}

    /** The peers that did not have a lost membership change may be asked again. */
    record ChangeRetryDue() implements SyncTimer {}
}
