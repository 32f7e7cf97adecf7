package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What some addresses hold. Unlike {@link Holdings}, it lists only the coins that are not spendable, so its size does
 * not grow with a wallet's rewards. Amounts are units of 10^-8 TIME.
 *
 * @param coins the number of coins in any state
 * @param total their sum
 */
public record WalletBalance(long coins, long total, Holdings unspendable) {
    /**
     * Asks a node for its totals. If it has none, every coin is listed and counted, but not kept.
     *
     * @param signed the pending transactions that spend from these addresses, which the node may not have
     */
    public static WalletBalance of(
            WalletNode node,
            Collection<Address> owners,
            List<PendingSpend> signed,
            Instant now,
            Consumer<String> progress)
            throws NodeException, InterruptedException {
        long coins = 0;
        long total = 0;
        Map<OutPoint, WalletNode.Output> held = new LinkedHashMap<>();
        for (List<Address> batch : OutputScan.batches(owners)) {
            Optional<WalletNode.Summary> known = node.summary(batch);
            WalletNode.Summary summary = known.isPresent() ? known.get() : count(new OutputScan(node, batch, progress));
            coins += summary.coins();
            total = Math.addExact(total, summary.total());
            summary.held().forEach(output -> held.put(output.coin().outpoint(), output));
        }
        if (!owners.isEmpty()) {
            Map<OutPoint, Address> inputs = PendingSpend.inputs(signed, owners.iterator().next().network());
            inputs.keySet().removeAll(held.keySet());
            OutputScan.find(node, inputs).forEach(output -> held.put(output.coin().outpoint(), output));
        }
        return new WalletBalance(coins, total, Holdings.of(List.copyOf(held.values()), signed, now));
    }

    private static WalletNode.Summary count(OutputScan scan) throws NodeException, InterruptedException {
        long coins = 0;
        long total = 0;
        List<WalletNode.Output> held = new ArrayList<>();
        while (scan.hasNext()) {
            for (WalletNode.Output output : scan.next()) {
                coins++;
                total = Math.addExact(total, output.coin().value());
                if (output.hold().isPresent()) {
                    held.add(output);
                }
            }
        }
        return new WalletNode.Summary(coins, total, held);
    }

    public long sum(Holdings.State state) {
        return state == Holdings.State.SPENDABLE ? total - unspendable.total() : unspendable.sum(state);
    }
}
