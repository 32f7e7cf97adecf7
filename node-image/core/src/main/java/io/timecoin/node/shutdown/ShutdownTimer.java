package io.timecoin.node.shutdown;

import io.timecoin.node.crypto.PublicKey;

/** Identifies a timer of the coordinated shutdown. */
public sealed interface ShutdownTimer {
    /** Any grant from before this process started has expired. */
    record EarlierGrantsExpired() implements ShutdownTimer {}

    /** The current grant expires. */
    record GrantExpired() implements ShutdownTimer {}

    /** No open request can still count on the masternode that said goodbye. */
    record GoodbyeExpired(PublicKey member) implements ShutdownTimer {}

    /** The request times out; later answers are ignored. */
    record RequestExpired() implements ShutdownTimer {}

    record Retry() implements ShutdownTimer {}

    /** The node has waited so long that it may stop between two blocks, even if that suspends the quorum. */
    record QuorumWaitExpired() implements ShutdownTimer {}

    /** The grace period expires. */
    record GraceExpired() implements ShutdownTimer {}
}
