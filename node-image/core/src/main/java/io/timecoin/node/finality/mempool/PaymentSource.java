package io.timecoin.node.finality.mempool;

/** The origin of a transaction, which determines the checks for mempool admission. */
public enum PaymentSource {
    /** A client of this node. It is notified of a rejection and can retry. */
    CLIENT,
    /** A peer. The transaction may arrive before its parents. */
    PEER,
    /** A peer that sent the transaction with a certificate of the current set. */
    CERTIFICATE,
    /** This node's store. The node checked the transaction and locked its inputs before it restarted. */
    STORE
}
