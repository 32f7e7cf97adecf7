package io.timecoin.node.chain;

import java.util.List;
import java.util.Optional;

/** Looks up unspent outputs. */
@FunctionalInterface
public interface UtxoSource {
    /** Returns the output, or empty if it does not exist or is spent. */
    Optional<Utxo> find(OutPoint outpoint);

    /** Returns those of the outputs that are unspent. A disk-backed source can override this with a batch read. */
    default List<Utxo> findAll(List<OutPoint> outpoints) {
        return outpoints.stream().flatMap(outpoint -> find(outpoint).stream()).toList();
    }

    /** Hints that these outputs are about to be looked up, so that a cache can read them in one batch. */
    default void prefetch(List<OutPoint> outpoints) {}
}
