package io.timecoin.console.page;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Hash;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Computes fees from parent transactions, and remembers them, because the page of a pending payment is polled. */
final class TransactionFees {
    /** The most parent transactions read to compute one fee: as many as a wallet spends from at once. */
    private static final int MAX_PARENTS = 500;

    private final BoundedCache<Hash, Long> known = new BoundedCache<>();

    /**
     * Returns the fee in units; empty for a coinbase, and if the parent transactions are pruned or too many to fetch.
     */
    Optional<Long> of(Transaction transaction, RpcClient node) throws RpcException, InterruptedException {
        Hash txid = transaction.txid();
        Optional<Long> fee = known.find(txid);
        if (fee.isEmpty()) {
            fee = compute(transaction, node);
            fee.ifPresent(units -> known.put(txid, units));
        }
        return fee;
    }

    private static Optional<Long> compute(Transaction transaction, RpcClient node)
            throws RpcException, InterruptedException {
        Map<Hash, List<OutPoint>> byParent =
                transaction.spends().stream().collect(Collectors.groupingBy(OutPoint::txid));
        if (byParent.isEmpty() || byParent.size() > MAX_PARENTS) {
            return Optional.empty();
        }
        long inputs = 0;
        for (Map.Entry<Hash, List<OutPoint>> spent : byParent.entrySet()) {
            List<TxOutput> outputs =
                    node.find(Calls.transaction(spent.getKey()))
                            .map(parent -> parent.transaction().outputs())
                            .orElse(List.of());
            for (OutPoint input : spent.getValue()) {
                if (Integer.compareUnsigned(input.vout(), outputs.size()) >= 0) {
                    return Optional.empty();
                }
                inputs += outputs.get(input.vout()).value();
            }
        }
        return Optional.of(inputs - transaction.outputs().stream().mapToLong(TxOutput::value).sum());
    }
}
