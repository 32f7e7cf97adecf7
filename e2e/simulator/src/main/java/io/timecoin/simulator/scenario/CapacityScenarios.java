package io.timecoin.simulator.scenario;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.check.InclusionChecker;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Defines scenarios with payments at the protocol's limits and at realistic block intervals. */
final class CapacityScenarios {
    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);
    private static final List<Duration> INTERVALS = List.of(Duration.ofSeconds(2), Duration.ofMinutes(1), TEN_MINUTES);

    /** Time for started nodes to connect and catch up. */
    private static final Duration STARTUP_TIME = Duration.ofSeconds(5);

    /** Time for an unobstructed payment to become final. */
    private static final Duration FINALITY_TIMEOUT = Duration.ofSeconds(3);

    /** Payments with change that fill a block, and a few more. */
    private static final int FULL_BLOCK = 14_200;

    private CapacityScenarios() {}

    /** Payments of every size reach a block in time, even if all nodes restart while one is pending. */
    static void allSizes(Simulation simulation) {
        for (Duration interval : INTERVALS) {
            VirtualNetwork network = running(simulation, 4, interval);
            InclusionChecker.watch(network);
            Treasury treasury = new Treasury(network);
            int some = simulation.random().nextInt(2, 2_000);
            List<Transaction> payments =
                    List.of(
                            treasury.pay(1, Treasury.MAX_INPUTS + some + 2),
                            treasury.pay(1, 1),
                            treasury.pay(Treasury.MAX_INPUTS, 1),
                            treasury.pay(some, 1),
                            treasury.pay(1, 2));
            for (Transaction payment : payments) {
                // At a 2 s interval, clients may get BUSY until a block frees space.
                for (int tries = 1; !becomesFinal(network, network.node(tries % 4), payment); tries++) {
                    simulation.require(
                            tries < InclusionChecker.BLOCKS && interval.compareTo(FINALITY_TIMEOUT) < 0,
                            describe(payment) + " is refused");
                }
                if (payment.inputs().size() == Treasury.MAX_INPUTS) {
                    network.crashAll();
                    network.startAll();
                    network.run(STARTUP_TIME);
                }
            }
            requireInBlocks(network, payments);
        }
    }

    /**
     * Ten masternodes on 50 Mbit/s links with a 100 ms round trip receive a full block of payments right after
     * starting, while its leader restarts, and decide it in round 0.
     *
     * @param scale divides both the payments and the bandwidth, for the same timing with less work
     */
    static void fullBlock(Simulation simulation, int scale) {
        int payments = FULL_BLOCK / scale;
        // With extra blocks, no such backlog would wait for the slot.
        VirtualNetwork network =
                simulation.network(10, TEN_MINUTES, AdmissionRule.CLOSED, RuleSet.FOURTH, Treasury.allocations());
        network.startAll();
        network.run(STARTUP_TIME);
        network.conditions().latency(Duration.ofMillis(50), Duration.ofMillis(50));
        network.conditions().bandwidth(50_000_000 / scale);
        Treasury treasury = new Treasury(network);
        Transaction coins = treasury.pay(1, payments);
        simulation.require(becomesFinal(network, network.node(0), coins), describe(coins) + " is refused");
        requireInBlocks(network, List.of(coins));
        long height = network.height() + 1;
        network.run(Duration.between(network.now(), network.genesis().schedule().slot(height)).minusMinutes(1));

        int burst = payments / 10;
        for (int sent = 0; sent < payments; sent += burst) {
            if (sent == payments / 2) {
                network.nextLeader().crash();
            }
            VirtualNode node = network.up().get(simulation.random().nextInt(network.up().size()));
            for (int i = 0; i < burst; i++) {
                node.submit(treasury.pay(1, 2));
            }
            network.run(Duration.ofSeconds(1));
            network.startAll();
            network.run(sent == payments / 2 ? STARTUP_TIME : Duration.ZERO);
        }
        network.run(Duration.between(network.now(), network.genesis().schedule().slot(height)));

        network.awaitHeight(Duration.ofSeconds(2), height, "the full block is decided");
        CertifiedBlock block = network.node(0).block(height).orElseThrow();
        long bytes = Bincode.size(block.block());
        simulation.require(block.certificate().round() == 0, "the full block needs further rounds");
        simulation.require(
                bytes > BlockRules.MAX_BLOCK_BYTES * 0.999 / scale, "the block has only " + bytes + " bytes");
    }

    /** A chain of a thousand payments does not wait for blocks, and each block takes all of it that is old enough. */
    static void longChain(Simulation simulation) {
        VirtualNetwork network = running(simulation, 4, TEN_MINUTES);
        long height = network.height();
        Instant start = network.now();
        List<Transaction> chain = submitChain(simulation, network, new Treasury(network), 1_000);

        requireInBlocks(network, chain);
        simulation.require(
                network.height()
                                <= height
                                        + 1
                                        + Duration.between(start, network.now()).dividedBy(Schedule.EXTRA_BLOCK_GAP)
                        && network.now().isBefore(start.plus(TEN_MINUTES.dividedBy(10))),
                "the chain waits for blocks");
    }

    private static VirtualNetwork running(Simulation simulation, int size, Duration interval) {
        VirtualNetwork network = simulation.network(size, interval, Treasury.allocations());
        network.startAll();
        network.run(STARTUP_TIME);
        return network;
    }

    /** Spends the treasury's only coin again as soon as it is final. */
    private static List<Transaction> submitChain(
            Simulation simulation, VirtualNetwork network, Treasury treasury, int length) {
        List<Transaction> chain = Stream.generate(() -> treasury.pay(1, 1)).limit(length).toList();
        for (int i = 0; i < length; i++) {
            simulation.require(
                    becomesFinal(network, network.node(simulation.random().nextInt(4)), chain.get(i)),
                    "payment " + (i + 1) + " in a row is refused");
        }
        return chain;
    }

    private static boolean becomesFinal(VirtualNetwork network, VirtualNode node, Transaction payment) {
        node.submit(payment);
        return network.runUntil(
                () -> network.up().stream().allMatch(other -> other.disk().certified().contains(payment.txid())),
                FINALITY_TIMEOUT);
    }

    private static void requireInBlocks(VirtualNetwork network, List<Transaction> payments) {
        List<Hash> newestFirst = payments.reversed().stream().map(Transaction::txid).toList();
        network.await(
                network.blockInterval().multipliedBy(InclusionChecker.BLOCKS),
                () -> network.allHaveInBlocks(newestFirst),
                "every final payment is in a block at every node");
    }

    private static String describe(Transaction payment) {
        return "a payment of " + Bincode.size(payment) + " bytes";
    }
}
