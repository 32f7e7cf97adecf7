package io.timecoin.node.finality.mempool;

import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sorts transactions topologically, so that none reaches the mempool as an orphan of a later one. */
public final class TopologicalSort {
    private TopologicalSort() {}

    /** Returns the transactions with each parent before its children. */
    public static List<Transaction> sort(List<Transaction> transactions) {
        Map<Hash, Integer> unsortedParents = new LinkedHashMap<>();
        transactions.forEach(transaction -> unsortedParents.put(transaction.txid(), 0));
        Map<Hash, List<Transaction>> children = new LinkedHashMap<>();
        List<Transaction> sorted = new ArrayList<>();
        for (Transaction transaction : transactions) {
            List<Hash> parents =
                    transaction.spends().stream()
                            .map(OutPoint::txid)
                            .filter(unsortedParents::containsKey)
                            .distinct()
                            .toList();
            unsortedParents.put(transaction.txid(), parents.size());
            parents.forEach(parent -> children.computeIfAbsent(parent, _ -> new ArrayList<>()).add(transaction));
            if (parents.isEmpty()) {
                sorted.add(transaction);
            }
        }
        for (int i = 0; i < sorted.size(); i++) {
            for (Transaction child : children.getOrDefault(sorted.get(i).txid(), List.of())) {
                if (unsortedParents.merge(child.txid(), -1, Integer::sum) == 0) {
                    sorted.add(child);
                }
            }
        }
        return sorted;
    }
}
