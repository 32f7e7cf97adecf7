package io.timecoin.node.store.query;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.OutputLock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Answers queries about the transactions and outputs of the committed chain. */
public interface LedgerIndex {
    /**
     * Runs a query on a consistent snapshot of the chain, which later blocks do not affect.
     *
     * @throws IllegalStateException if the node stops before the query completes
     */
    <T> T withSnapshot(Function<LedgerIndex, T> question);

    /** Finds an output in the UTXO set. */
    Optional<Utxo> find(OutPoint outpoint);

    /**
     * Returns the UTXOs that pay to a script, ordered by outpoint.
     *
     * @param after the last entry of the previous page
     */
    List<Utxo> outputsOf(Bytes script, Optional<OutPoint> after, int limit);

    /** Summarizes a snapshot of the UTXO set. Reads every output, which takes seconds for a million. */
    UtxoSetSummary utxoSetSummary();

    /** Returns a transaction's location in the chain, if it is in a block. */
    Optional<TransactionLocation> location(Hash txid);

    /**
     * Returns the transactions that paid to a script or spent from it, newest first, excluding pruned blocks.
     *
     * @param before the last entry of the previous page
     */
    List<TransactionLocation> history(
            Bytes script, Optional<TransactionLocation> before, int limit);

    /**
     * Like {@link #history}, oldest first.
     *
     * @param after the last entry of the previous page
     */
    List<TransactionLocation> historyAfter(
            Bytes script, Optional<TransactionLocation> after, int limit);

    /** Returns this node's lock on an output. */
    Optional<OutputLock> lock(OutPoint outpoint);

    /** Returns the transaction and block that spent an output, if any. */
    Optional<UtxoState> spent(OutPoint outpoint);

    /** The outputs that a block spent, in order. */
    List<Utxo> spentBy(long height);

    /** Like {@link #spentBy}, keyed by outpoint. */
    default Map<OutPoint, Utxo> spentOutputs(long height) {
        return spentBy(height).stream().collect(Collectors.toMap(Utxo::outpoint, utxo -> utxo));
    }

    /** Returns the finality certificate of a transaction that is pending or in an unpruned block. */
    Optional<FinalityCertificate> certificate(Hash txid);
}
