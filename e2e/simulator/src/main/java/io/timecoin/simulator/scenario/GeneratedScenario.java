package io.timecoin.simulator.scenario;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.simulator.actor.Churn;
import io.timecoin.simulator.actor.HonestOwner;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.CrashPoint;
import io.timecoin.simulator.network.Timescale;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Generates a scenario from its seed: size, block interval, CPU speed and a set of simultaneous {@link Feature}s. It
 * finds bugs in the interaction of features. Afterwards all faults are repaired, and the network must recover.
 */
final class GeneratedScenario {
    private enum Feature {
        CRASHES,
        PARTITIONS,
        SLOW_DISKS,
        SLOWDOWNS,
        WRONG_CLOCKS,
        LATENCY,
        PRUNING,
        LARGE_PAYMENTS,
        DOUBLE_SPENDS,
        LIAR,
        MEMBERSHIP_CHANGES,
        RULE_SET_3
    }

    private static final List<Integer> SIZES = List.of(4, 4, 5, 7, 10);
    private static final List<Integer> INTERVAL_SECONDS = List.of(2, 2, 5, 20);

    /** Shares of a core. */
    private static final List<Double> SPEEDS = List.of(1.0, 0.3, 0.1);

    private static final int ACTIONS = 40;
    private static final int LONGEST_PAUSE_MILLIS = 2_500;
    private static final int MAX_SKEW_SECONDS = 30;

    /** After the repair, every node commits a new block within this time plus one interval. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    /** Blocks that a pruned node keeps. */
    private static final int KEPT_BLOCKS = 20;

    private final Simulation simulation;
    private final Random random;
    private final Set<Feature> ingredients = EnumSet.noneOf(Feature.class);
    private final VirtualNetwork network;
    private final Spender spender;
    private final Treasury treasury;

    private GeneratedScenario(Simulation simulation) {
        this.simulation = simulation;
        this.random = simulation.random();
        EnumSet.allOf(Feature.class).stream()
                .filter(_ -> random.nextBoolean())
                .forEach(ingredients::add);
        List<Genesis.Allocation> coins = new ArrayList<>(SimulatedRegistrar.allocations());
        coins.addAll(Treasury.allocations());
        this.network =
                simulation.network(
                        any(SIZES),
                        Duration.ofSeconds(any(INTERVAL_SECONDS)),
                        AdmissionRule.FREE,
                        coins);
        this.spender = new Spender(network, random, has(Feature.DOUBLE_SPENDS));
        this.treasury = new Treasury(network);
    }

    static void run(Simulation simulation) {
        GeneratedScenario scenario = new GeneratedScenario(simulation);
        try {
            scenario.run();
        } catch (Violation found) {
            throw new Violation(found.getMessage() + " (" + scenario + ")");
        }
    }

    private void run() {
        HonestOwner owner = new HonestOwner(network, spender);
        start(owner);
        Optional<Churn> churn =
                has(Feature.MEMBERSHIP_CHANGES)
                        ? Optional.of(
                                new Churn(
                                        network,
                                        random,
                                        new SimulatedRegistrar(network, random, spender),
                                        network.members().size()))
                        : Optional.empty();
        churn.ifPresent(Churn::next);
        spender.start();
        for (int i = 0; i < ACTIONS && !ingredients.isEmpty(); i++) {
            network.run(Duration.ofMillis(random.nextInt(1, LONGEST_PAUSE_MILLIS)));
            act(any(List.copyOf(ingredients)), any(network.nodes()));
        }
        network.up().forEach(node -> OverloadScenarios.requireWithinHeapBudget(simulation, node));
        churn.ifPresent(Churn::stop);
        spender.stop();

        RandomFaultScenarios.repair(network);
        OverloadScenarios.runAllAt(network, 1);
        long next = network.height() + 1;
        network.await(
                RECOVERY_TIMEOUT.plus(network.blockInterval()),
                () -> network.reached(next),
                "blocks resume");
        owner.pay();
        // Enough fast clocks decide blocks early, and no further block is due until time catches
        // up.
        network.await(
                Duration.ofSeconds(MAX_SKEW_SECONDS),
                () -> network.due() >= network.height(),
                "the slot of the latest block begins");
        PaymentScenarios.settle(simulation, network, spender);
    }

    private void start(HonestOwner owner) {
        if (has(Feature.MEMBERSHIP_CHANGES)) {
            network.add(network.keys().signer("guest 1"));
            network.add(network.keys().signer("guest 2"));
        }
        if (has(Feature.RULE_SET_3)) {
            network.nodes().forEach(node -> node.config().configure(Timescale.DEFAULT.settings()));
        }
        if (has(Feature.LIAR)) {
            VirtualNode liar = network.node(1);
            simulation.corrupt(network, liar);
            simulation.corruptApprovals(network, liar, owner.baitFor(liar));
        }
        OverloadScenarios.runAllAt(network, any(SPEEDS));
        network.startAll();
        network.run(Duration.ofSeconds(4));
    }

    private void act(Feature feature, VirtualNode node) {
        switch (feature) {
            case CRASHES -> {
                network.startAll();
                node.crashAt(0, CrashPoint.any(random));
            }
            case PARTITIONS -> {
                if (random.nextBoolean()) {
                    network.partition(RandomFaultScenarios.randomPartition(random, network));
                } else {
                    network.heal();
                    network.links().breakRandomConnection(random);
                }
            }
            case SLOW_DISKS -> node.slowDisk(Duration.ofMillis(random.nextInt(300)));
            case SLOWDOWNS -> node.cpu().runAt(random.nextBoolean() ? 0.003 : 1);
            case WRONG_CLOCKS ->
                    node.skewClock(
                            Duration.ofSeconds(
                                    random.nextInt(-MAX_SKEW_SECONDS, MAX_SKEW_SECONDS)));
            case LATENCY ->
                    network.conditions()
                            .latency(Duration.ZERO, Duration.ofMillis(random.nextInt(1, 400)));
            case PRUNING -> prune(node);
            case LARGE_PAYMENTS -> spender.submit(treasury.pay(1, random.nextInt(2, 3_000)));
            case DOUBLE_SPENDS, LIAR, MEMBERSHIP_CHANGES, RULE_SET_3 -> {}
        }
    }

    /** Prunes any node but the first, which serves nodes that fall behind the others' retention. */
    private void prune(VirtualNode node) {
        long below = node.height() - KEPT_BLOCKS;
        if (node != network.node(0) && node.isUp() && below > node.disk().lowest()) {
            node.crash();
            node.disk().pruneBelow(below);
            network.start(node);
        }
    }

    private boolean has(Feature feature) {
        return ingredients.contains(feature);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return "%d nodes, blocks every %s, %s"
                .formatted(network.nodes().size(), network.blockInterval(), ingredients);
    }
}
