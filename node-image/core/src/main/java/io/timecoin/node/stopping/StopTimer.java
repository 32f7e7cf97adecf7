package io.timecoin.node.stopping;

import io.timecoin.node.crypto.PublicKey;

/** Identifies a timer of the coordinated shutdown. */
public sealed interface StopTimer {
    /** Any grant from before this process started has expired. */
    record YesForgotten() implements StopTimer {}

    /** The current grant expires. */
    record YesEnds() implements StopTimer {}

    /** No open request can still count on the masternode that said goodbye. */
    record GoodbyeKnown(PublicKey member) implements StopTimer {}

    /** The request times out; later answers are ignored. */
    record QuestionEnds() implements StopTimer {}

    record AskAgain() implements StopTimer {}

    /** The node has waited so long that it may stop between two blocks, even if that suspends the quorum. */
    record PatienceEnds() implements StopTimer {}

    /** The grace period expires. */
    record GraceEnds() implements StopTimer {}
}
