package io.timecoin.simulator;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport.BlockCommitted;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import io.timecoin.simulator.scenario.LargeNetworkScenarios;
import io.timecoin.simulator.scenario.OutageScenarios;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Runs the simulator measurements of {@code ./timenet bench node} and prints a {@code name value} line for each. Block
 * times use the virtual clock, so they do not depend on the machine. The only argument is a seed.
 */
public final class MeasureSimulation {
    private static final int MASTERNODES = 4;
    private static final int HUNDRED = 100;
    private static final Duration TIME_OF_HUNDRED = VirtualNetwork.BLOCK_INTERVAL.multipliedBy(5);
    private static final int LARGE_NETWORK = 64;
    private static final Duration LARGE_NETWORK_TIME = Duration.ofSeconds(60);
    private static final Duration TIME = Duration.ofSeconds(60);
    private static final int LEADER_CRASHES = 5;
    private static final double NANOS_PER_MILLI = 1e6;

    /** The latency ranges that have benchmark targets. */
    private enum Links {
        NEAR(1, 3),
        FAR(10, 30),
        FARTHEST(50, 100);

        private final Duration least;
        private final Duration most;

        Links(int leastMillis, int mostMillis) {
            this.least = Duration.ofMillis(leastMillis);
            this.most = Duration.ofMillis(mostMillis);
        }
    }

    private final long seed;
    private final PrintStream out;

    private MeasureSimulation(long seed, PrintStream out) {
        this.seed = seed;
        this.out = out;
    }

    /** Measures and prints. */
    public static void main(String[] arguments) {
        new MeasureSimulation(Long.parseLong(arguments[0]), System.out).run();
    }

    private void run() {
        for (Links links : Links.values()) {
            print("commit." + links, median(commits(links)));
            print("takeover." + links, median(takeovers(links)));
        }
        print("missed.hundred", missedByAHundred());
        print("speed.crowd", simulationSpeed());
    }

    private void print(String name, double value) {
        out.println(name + " " + value);
    }

    /** Milliseconds from slot to commit, at every node. */
    private List<Double> commits(Links links) {
        List<Double> commits = new ArrayList<>();
        VirtualNetwork network = running(links, commits);
        commits.clear();
        network.run(TIME);
        return commits;
    }

    /** The same for heights whose first leader crashed just before the slot. */
    private List<Double> takeovers(Links links) {
        List<Double> commits = new ArrayList<>();
        VirtualNetwork network = running(links, commits);
        List<Double> takeovers = new ArrayList<>();
        for (int i = 0; i < LEADER_CRASHES; i++) {
            long next = network.due() + 1;
            VirtualNode leader = OutageScenarios.crashLeaderBefore(network, next);
            commits.clear();
            network.runUntil(() -> network.reached(next), Duration.ofSeconds(10));
            takeovers.addAll(commits);
            network.start(leader);
            network.run(VirtualNetwork.BLOCK_INTERVAL.multipliedBy(3));
        }
        return takeovers;
    }

    private VirtualNetwork running(Links links, List<Double> commits) {
        VirtualNetwork network =
                OutageScenarios.running(
                        new Simulation(seed, List.of((_, effect) -> recordCommit(effect, commits))), MASTERNODES);
        network.conditions().latency(links.least, links.most);
        network.run(VirtualNetwork.BLOCK_INTERVAL);
        return network;
    }

    private static void recordCommit(NodeEffect effect, List<Double> commits) {
        if (effect instanceof BlockCommitted block) {
            commits.add((double) block.afterSlot().toNanos() / NANOS_PER_MILLI);
        }
    }

    private double missedByAHundred() {
        VirtualNetwork network =
                LargeNetworkScenarios.runOnSchedule(new Simulation(seed, List.of()), HUNDRED, TIME_OF_HUNDRED);
        return network.missedSlots();
    }

    /** Returns simulated seconds per CPU second, which is independent of other load on the machine. */
    private double simulationSpeed() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        LargeNetworkScenarios.runOnSchedule(new Simulation(seed, List.of()), LARGE_NETWORK, LARGE_NETWORK_TIME);
        return (double) LARGE_NETWORK_TIME.toNanos() / (threads.getCurrentThreadCpuTime() - start);
    }

    private static double median(List<Double> values) {
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        return sorted.get(sorted.size() / 2);
    }
}
