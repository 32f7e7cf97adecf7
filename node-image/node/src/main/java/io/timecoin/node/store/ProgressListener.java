package io.timecoin.node.store;

import io.timecoin.node.crypto.Hash;

/** Receives the progress of a long pass over a store or a snapshot. It is called often, so it must be cheap. */
@FunctionalInterface
public interface ProgressListener {
    ProgressListener NONE = (_, _) -> {};

    String UTXO_SET = "the UTXO set";
    String HEADERS = "the headers";

    /**
     * Reports how far the current pass has come.
     *
     * @param subject what it works on, such as "the UTXO set"
     * @param done from 0 to 1
     */
    void report(String subject, double done);

    /** Reports a pass over rows that are sorted by a hash, of which this is the current one. */
    default void report(String subject, Hash reached) {
        report(subject, Byte.toUnsignedInt(reached.bytes().toArray()[0]) / 256.0);
    }
}
