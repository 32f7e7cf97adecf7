package io.timecoin.node.store.verify;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.crypto.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies the undo data of consecutive blocks, which a pruned copy cannot rebuild: taking the blocks back from the
 * head's UTXO set must give the certified digest below them. A store that began with a snapshot lacks the undo data of
 * its lowest blocks, so the check starts again above each block whose data is incomplete.
 */
final class UndoCheck {
    private long above;
    private Optional<Hash> digest;
    private boolean hasStrayEntry;

    /** What taking back the blocks above {@link #above} adds to the accumulator. */
    private UtxoAccumulator takenBack = UtxoAccumulator.EMPTY;

    /** Starts above a height, with its verified UTXO digest if the copy has one. */
    UndoCheck(long above, Optional<Hash> digest) {
        this.above = above;
        this.digest = digest;
    }

    /**
     * Takes the next block with the copy's undo data, and returns the outputs that it spent; none if they are unknown.
     */
    List<Utxo> take(CertifiedBlock block, List<Utxo> stored) {
        Map<OutPoint, TxOutput> known = new HashMap<>();
        stored.forEach(one -> known.put(one.outpoint(), new TxOutput(one.value(), one.scriptPubkey())));
        List<Utxo> spent = new ArrayList<>();
        List<UtxoChange> inverse = new ArrayList<>();
        boolean isComplete = digest.isPresent();
        for (Transaction transaction : block.block().transactions()) {
            Utxo.createdBy(transaction).forEach(created -> inverse.add(new UtxoChange.Spent(created)));
            for (OutPoint spend : transaction.spends()) {
                TxOutput output = known.get(spend);
                if (output == null) {
                    isComplete = false;
                } else {
                    spent.add(Utxo.of(spend, output));
                    inverse.add(new UtxoChange.Created(spent.getLast()));
                }
            }
        }
        hasStrayEntry |= spent.size() != stored.size();
        if (!isComplete) {
            above = block.height();
            digest = Optional.of(block.certificate().utxo());
            takenBack = UtxoAccumulator.EMPTY;
            return List.of();
        }
        takenBack = takenBack.apply(inverse);
        return List.copyOf(spent);
    }

    /** Returns the height above which the undo data is complete. */
    long completeAbove() {
        return above;
    }

    /** Whether that data is right, given the verified UTXO set after the last block. */
    boolean holds(UtxoAccumulator head) {
        return !hasStrayEntry && digest.equals(Optional.of(head.plus(takenBack).digest()));
    }
}
