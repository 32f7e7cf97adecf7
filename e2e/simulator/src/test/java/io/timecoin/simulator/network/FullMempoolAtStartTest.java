package io.timecoin.simulator.network;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Final payments from peers are always admitted, so a burst at several nodes can leave each with more than its mempool
 * holds.
 */
class FullMempoolAtStartTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofSeconds(20);
    private static final int MEMPOOL = 10;

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4, INTERVAL, Spender.allocations());
    private final VirtualNode first = network.node(0);

    @Test
    void everyFinalPaymentEntersABlockAfterAllNodesHaveRestarted() {
        List<Transaction> payments = new Spender(network, simulation.random(), false).signAll().subList(0, 2 * MEMPOOL);
        List<Hash> txids = payments.stream().map(Transaction::txid).toList();
        network.startAll();
        network.await(SOON, () -> network.reached(1), "the first block");
        payments.forEach(payment -> first.deliver(new NodeEvent.Submitted(0, payment)));
        network.await(SOON, () -> first.disk().certified().containsAll(txids), "all are final");
        network.crashAll();
        Capacity real = Capacity.DEFAULT;
        Capacity small = new Capacity(real.minBlockBytes(), real.maxBlockBytes(), MEMPOOL, real.mempoolBytes());
        network.nodes().forEach(node -> node.config().configure(small));

        network.startAll();

        network.await(
                INTERVAL.multipliedBy(6), () -> first.disk().transactions().containsAll(txids), "all are in blocks");
    }
}
