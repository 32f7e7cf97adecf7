package io.timecoin.node.store;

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

/** What the committed chain says of transactions and outputs. */
public interface LedgerIndex {
    /**
     * Answers a question from the chain as it is now, whatever blocks come meanwhile.
     *
     * @throws IllegalStateException if the node stops before there is an answer
     */
    <T> T asOfNow(Function<LedgerIndex, T> question);

    /** An output that is unspent after the head. */
    Optional<Utxo> find(OutPoint outpoint);

    /**
     * The unspent outputs that go to a script, in the order of their outpoints.
     *
     * @param after the last one of the page before
     */
    List<Utxo> outputsOf(Bytes script, Optional<OutPoint> after, int limit);

    /**
     * All unspent outputs in short, as of one moment. It reads every one of them: seconds, where there are a million.
     */
    OutputSet outputSet();

    /** Where a transaction stands in the chain, if it does. */
    Optional<TransactionPlace> place(Hash txid);

    /**
     * The transactions that paid to a script or spent from it, newest first. Pruned blocks are left out.
     *
     * @param before the last one of the page before
     */
    List<TransactionPlace> history(Bytes script, Optional<TransactionPlace> before, int limit);

    /**
     * As {@link #history}, oldest first.
     *
     * @param after the last one of the page before
     */
    List<TransactionPlace> historyAfter(Bytes script, Optional<TransactionPlace> after, int limit);

    /** The transaction for which this node has locked an output. */
    Optional<OutputLock> lock(OutPoint outpoint);

    /** By what an output was spent, if a block spends it. */
    Optional<UtxoState> spent(OutPoint outpoint);

    /** The outputs that a block spent, in order. */
    List<Utxo> spentBy(long height);

    /** As {@link #spentBy}, by outpoint. */
    default Map<OutPoint, Utxo> spentOutputs(long height) {
        return spentBy(height).stream().collect(Collectors.toMap(Utxo::outpoint, utxo -> utxo));
    }

    /** The certificate of a transaction, also of those in blocks that are not pruned. */
    Optional<FinalityCertificate> certificate(Hash txid);
}
