package io.timecoin.node.finality.mempool;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.KnownPayments.PartialSum;
import io.timecoin.node.chain.TransactionEffects;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.chain.UtxoChange;
import io.timecoin.node.step.Slices;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Precomputes the digest of the UTXO changes of payments as they become final. Computing it for a whole block would
 * otherwise take most of that block's validation time.
 *
 * <p>The digest is a sum over the changes, so partial sums can be added up. One sum takes 2 kB, so a group of
 * consecutive payments shares one. Leaders fill blocks in about the same order, so a block contains most groups
 * completely. A payment's changes depend only on its txid, so a sum never becomes stale.
 */
public final class UtxoSums {
    /** Payments that share a sum. Only they refer to it, so it is freed with the last of them. */
    static final class Group {
        private final int payments;
        private final UtxoAccumulator sum;

        private Group(int payments, UtxoAccumulator sum) {
            this.payments = payments;
            this.sum = sum;
        }
    }

    private final Mempool mempool;
    private final SpendableOutputs outputs;
    private final Slices slices;
    private final List<PendingTransaction> ungrouped = new ArrayList<>();
    private final List<UtxoChange> changes = new ArrayList<>();

    public UtxoSums(Mempool mempool, SpendableOutputs outputs, Slices slices) {
        this.mempool = mempool;
        this.outputs = outputs;
        this.slices = slices;
    }

    /** Adds a payment that has just been certified, unless an earlier voter set had certified it too. */
    public void add(PendingTransaction certified) {
        if (certified.group().isPresent() || ungrouped.contains(certified)) {
            return;
        }
        TransactionEffects.of(certified.transaction(), outputs::available)
                .ifPresent(own -> {
                    ungrouped.add(certified);
                    changes.addAll(own);
                });
        if (changes.size() >= slices.summedChanges()) {
            Group group = new Group(ungrouped.size(), UtxoAccumulator.EMPTY.apply(changes));
            ungrouped.forEach(member -> member.join(group));
            ungrouped.clear();
            changes.clear();
        }
    }

    /** Returns the sum of the groups that the block contains whole. */
    public PartialSum sumOf(Block block) {
        Map<Group, List<Integer>> positions = new LinkedHashMap<>();
        int index = 0;
        for (Optional<PendingTransaction> payment : mempool.paymentsOf(block)) {
            index++;
            Optional<Group> group = payment.flatMap(PendingTransaction::group);
            if (group.isPresent()) {
                positions.computeIfAbsent(group.get(), _ -> new ArrayList<>()).add(index);
            }
        }
        UtxoAccumulator sum = UtxoAccumulator.EMPTY;
        BitSet included = new BitSet();
        for (Map.Entry<Group, List<Integer>> found : positions.entrySet()) {
            // A repeated payment could stand in for a missing one, but it makes the block invalid.
            if (found.getValue().size() == found.getKey().payments) {
                sum = sum.plus(found.getKey().sum);
                found.getValue().forEach(included::set);
            }
        }
        return new PartialSum(sum, included::get);
    }
}
