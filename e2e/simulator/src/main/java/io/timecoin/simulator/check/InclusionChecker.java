package io.timecoin.simulator.check;

import io.timecoin.node.crypto.Hash;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks the liveness of payments (finality.md): while the network is healthy, every final payment reaches a block
 * within {@link #BLOCKS} blocks, regardless of its size and the block interval.
 */
public final class InclusionChecker {
    /**
     * At most two budgets of payments are approved ahead of a payment, and two consecutive blocks carry more than one
     * budget. That gives four blocks, plus one for the payment and one that it may be too new for.
     */
    public static final int BLOCKS = 6;

    private final VirtualNetwork network;

    /** For each final payment that is not in a block, the last height at which it was not yet final. */
    private final Map<Hash, Long> finalAbove = new HashMap<>();

    private long height;

    private InclusionChecker(VirtualNetwork network) {
        this.network = network;
        this.height = network.height();
    }

    /** Starts checking the property once per block interval. */
    public static void watch(VirtualNetwork network) {
        new InclusionChecker(network).check();
    }

    private void check() {
        long before = height;
        height = network.height();
        Set<Hash> inBlocks = network.highest().disk().transactions();
        for (VirtualNode node : network.nodes()) {
            for (Hash txid : node.disk().certified()) {
                if (!inBlocks.contains(txid) && height - finalAbove.computeIfAbsent(txid, _ -> before) >= BLOCKS) {
                    throw new Violation("%s is final and in none of the next %d blocks".formatted(txid, BLOCKS));
                }
            }
        }
        network.after(network.blockInterval(), this::check);
    }
}
