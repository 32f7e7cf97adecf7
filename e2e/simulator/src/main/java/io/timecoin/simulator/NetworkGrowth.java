package io.timecoin.simulator;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNetwork;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * Measures the core's CPU time in the simulator for {@code ./timenet bench growth}, excluding signatures, sockets and
 * disk. The only argument is a seed.
 */
public final class NetworkGrowth {
    private static final int PAYMENTS = 10_000;

    /** Approximate number of votes that all masternodes receive in one measurement. */
    private static final int VOTES = 100_000;

    private NetworkGrowth() {}

    /** Measures and prints. */
    public static void main(String[] arguments) {
        long seed = Long.parseLong(arguments[0]);
        // Warm up the JIT compiler.
        payment(seed, 1_000);
        vote(seed, 16);
        for (int pool : List.of(100, 1_000, PAYMENTS)) {
            System.out.println(payment(seed, pool) + " a payment at one node, with " + pool + " in the pool");
        }
        for (int size : List.of(4, 16, 64, 250)) {
            System.out.println(vote(seed, size) + " a block at one node, for each of " + size + " masternodes");
        }
    }

    /** Returns the microseconds per payment and node, from submission to block, in bursts of one size. */
    private static double payment(long seed, int burst) {
        VirtualNetwork network = running(seed, 4, Spender.allocations(PAYMENTS));
        Spender spender = new Spender(network, network.random(), false);
        List<Transaction> payments = spender.signAll();
        double start = micros();
        for (int sent = burst; sent <= PAYMENTS; sent += burst) {
            List<Transaction> part = payments.subList(sent - burst, sent);
            part.forEach(spender::submit);
            awaitBlocks(network, part.stream().map(Transaction::txid).toList());
        }
        return (micros() - start) / PAYMENTS / network.nodes().size();
    }

    private static void awaitBlocks(VirtualNetwork network, List<Hash> txids) {
        for (int slots = 0; !network.lowest().disk().transactions().containsAll(txids); slots++) {
            if (slots > 100) {
                throw new Violation("payments do not reach a block");
            }
            network.run(VirtualNetwork.BLOCK_INTERVAL);
        }
    }

    /** Returns the microseconds per block, node and voter, over whole heartbeat intervals of five blocks. */
    private static double vote(long seed, int size) {
        VirtualNetwork network = running(seed, size, List.of());
        int blocks = 5 * Math.ceilDiv(VOTES, 5 * 2 * size * size);
        double start = micros();
        network.run(VirtualNetwork.BLOCK_INTERVAL.multipliedBy(blocks));
        return (micros() - start) / blocks / size / size;
    }

    private static VirtualNetwork running(long seed, int size, List<Genesis.Allocation> coins) {
        VirtualNetwork network = new VirtualNetwork(size, seed, (_, _) -> {}, AdmissionRule.CLOSED, coins);
        network.startAll();
        network.run(VirtualNetwork.BLOCK_INTERVAL);
        return network;
    }

    private static double micros() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e3;
    }
}
