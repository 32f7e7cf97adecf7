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
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers queries about the transactions and outputs of the committed chain. */
public interface LedgerIndex {
    /**
     * Runs a query on a consistent snapshot of the chain, which later blocks do not affect.
     *
     * @throws IllegalStateException if the node stops before the query completes
     * @throws CancellationException if the thread is interrupted
     */
    <T> T withSnapshot(Function<LedgerIndex, T> question);

    /** Finds an output in the UTXO set. */
    Optional<Utxo> find(OutPoint outpoint);

    /** Finds those of the outputs that are in the UTXO set. */
    List<Utxo> findAll(List<OutPoint> outpoints);

    /**
     * Returns the UTXOs that pay to a script, ordered by outpoint.
     *
     * @param after the last entry of the previous page
     */
    List<Utxo> outputsOf(Bytes script, Optional<OutPoint> after, int limit);

    /**
     * Counts the UTXOs that pay to a script, in a snapshot. It reads only what an earlier count lacks: the later blocks
     * that involve the script, and the outputs that the count has not passed.
     *
     * @param known any earlier count for this script, or {@link CoinCount#NONE}
     * @param proceed receives an unfinished count after each step, and returns whether to continue
     * @return empty if {@code proceed} has ended the count
     */
    Optional<CoinCount> countCoins(Bytes script, CoinCount known, Predicate<CoinCount> proceed);

    /**
     * Summarizes a snapshot of the UTXO set. Reads every output, which takes seconds for a million.
     *
     * @param proceed receives the percentage that is done before each page of outputs, and returns whether to continue
     * @return empty if {@code proceed} has ended the scan
     */
    Optional<UtxoSetSummary> utxoSetSummary(IntPredicate proceed);

    /** Returns a transaction's location in the chain, if it is in a block. */
    Optional<TransactionLocation> location(Hash txid);

    /**
     * Returns the locations of the transactions whose IDs may match a prefix. The index lacks the last digits of an ID,
     * so the caller must compare those.
     */
    List<TransactionLocation> locations(HashPrefix prefix, int limit);

    /** Returns the block hashes that match a prefix, including those of pruned blocks. */
    List<Hash> blockHashes(HashPrefix prefix, int limit);

    /**
     * Returns the transactions that paid to a script or spent from it, newest first, excluding pruned blocks.
     *
     * @param before the last entry of the previous page
     */
    List<TransactionLocation> history(Bytes script, Optional<TransactionLocation> before, int limit);

    /**
     * Like {@link #history}, oldest first.
     *
     * @param after the last entry of the previous page
     */
    List<TransactionLocation> historyAfter(Bytes script, Optional<TransactionLocation> after, int limit);

    /** Returns this node's lock on an output. */
    Optional<OutputLock> lock(OutPoint outpoint);

    /** Returns each output that has a {@link #lock} once, and possibly some that are spent. */
    Stream<OutPoint> lockedOutputs();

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
