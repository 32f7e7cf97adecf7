package io.timecoin.simulator.scenario;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.sync.SyncTimer;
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
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Generates a scenario from its seed: size, block interval, CPU speed, scheduling and a set of simultaneous {@link Feature}s. It
 * finds bugs in the interaction of features. Afterwards all faults are repaired, and the network must recover.
 */
final class GeneratedScenario {
    private enum Feature {
        CRASHES,
        /** Crashes just before a node continues sliced or staged work. */
        INTERRUPTIONS,
        /** A node is down for some seconds, and the others go through blocks and voter sets without it. */
        OUTAGES,
        LOST_DISK,
        PARTITIONS,
        SLOW_DISKS,
        SLOWDOWNS,
        WRONG_CLOCKS,
        LATENCY,
        PRUNING,
        LARGE_PAYMENTS,
        BURSTS,
        DOUBLE_SPENDS,
        LIAR,
        MEMBERSHIP_CHANGES,
        RULE_SET_3
    }

    /** The faults that stop a node or cut it off. */
    private static final Set<Feature> STOPPING =
            Set.of(
                    Feature.CRASHES,
                    Feature.OUTAGES,
                    Feature.LOST_DISK,
                    Feature.PARTITIONS,
                    Feature.SLOWDOWNS);

    private static final List<Integer> SIZES = List.of(4, 4, 5, 7, 10);
    private static final List<Integer> INTERVAL_SECONDS = List.of(2, 2, 5, 20);

    /** Shares of a core. */
    private static final List<Double> SPEEDS = List.of(1.0, 0.3, 0.1);

    /** The events with which a node continues work that it began in an earlier step. */
    private static final List<Predicate<NodeEvent>> CONTINUATIONS =
            List.of(
                    event -> event instanceof NodeEvent.TimerFired(NodeTimer.ValidationDue()),
                    event -> event instanceof NodeEvent.TimerFired(NodeTimer.CommitDue _),
                    event -> event instanceof NodeEvent.CommitPrepared,
                    event ->
                            event
                                    instanceof
                                    NodeEvent.TimerFired(NodeTimer.Sync(SyncTimer.BlocksArrived())),
                    new NodeEvent.TimerFired(new NodeTimer.Finality(FinalityTimer.CLEAN))::equals,
                    new NodeEvent.TimerFired(new NodeTimer.Finality(FinalityTimer.TAKEOVER))
                            ::equals);

    /** An interruption strikes at one in this many continuations. */
    private static final int INTERRUPTION_ODDS = 3;

    /** Coins beyond the spender's own, so that payments can last for the whole run. */
    private static final List<Integer> EXTRA_COINS = List.of(0, 0, 60, 200);

    private static final int MAX_BURST = 30;
    private static final int MAX_OUTAGE_MILLIS = 8_000;
    private static final int ACTIONS = 40;
    private static final int LONGEST_PAUSE_MILLIS = 2_500;
    private static final int MAX_SKEW_SECONDS = 30;

    /** After the repair, every node commits a new block within this time plus one interval. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    /** The nodes that may be faulty: one lies, and one loses its disk. */
    private static final int LIAR = 1;

    private static final int FORGETFUL = 2;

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
        // Some draws of Random hardly differ between neighbouring seeds.
        this.random = new Random(new SplittableRandom(simulation.random().nextLong()).nextLong());
        // With several of these at once, a quorum is rare and little else happens.
        EnumSet.allOf(Feature.class).stream()
                .filter(feature -> random.nextInt(STOPPING.contains(feature) ? 3 : 2) == 0)
                .forEach(ingredients::add);
        List<Genesis.Allocation> coins = new ArrayList<>(SimulatedRegistrar.allocations());
        coins.addAll(Spender.allocations(any(EXTRA_COINS)));
        coins.addAll(Treasury.allocations());
        this.network =
                simulation.network(
                        any(SIZES),
                        Duration.ofSeconds(any(INTERVAL_SECONDS)),
                        AdmissionRule.FREE,
                        coins);
        this.spender =
                new Spender(network, random, has(Feature.DOUBLE_SPENDS) && random.nextBoolean());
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
        network.nodes().forEach(node -> node.config().varyScheduling(random));
        if (has(Feature.RULE_SET_3)) {
            network.nodes().forEach(node -> node.config().configure(Timescale.DEFAULT.settings()));
        }
        if (has(Feature.LIAR)) {
            VirtualNode liar = network.node(LIAR);
            simulation.corrupt(network, liar);
            simulation.corruptBlocks(network, liar);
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
            case INTERRUPTIONS -> {
                network.startAll();
                interrupt(node);
            }
            case OUTAGES -> takeDown(node);
            case LOST_DISK -> loseDisk();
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
            case BURSTS -> spender.burst(random.nextInt(MAX_BURST));
            case DOUBLE_SPENDS -> doubleSpend();
            case LIAR, MEMBERSHIP_CHANGES, RULE_SET_3 -> {}
        }
    }

    private void interrupt(VirtualNode node) {
        Predicate<NodeEvent> continuation = any(CONTINUATIONS);
        node.crashBefore(
                event -> continuation.test(event) && random.nextInt(INTERRUPTION_ODDS) == 0);
    }

    private void takeDown(VirtualNode node) {
        node.crash();
        node.afterUnlessCrashed(
                Duration.ofMillis(random.nextInt(MAX_OUTAGE_MILLIS)), () -> network.start(node));
    }

    /** A node that has lost its disk counts as faulty, so the network must tolerate it beside the liar. */
    private void loseDisk() {
        VirtualNode node = network.node(FORGETFUL);
        if (network.genesis().memberSet().faulty() > (has(Feature.LIAR) ? 1 : 0)) {
            node.crash();
            simulation.loseDisk(node);
            simulation.allowDoubleSigning(node);
            network.start(node);
        }
    }

    /** Splits the nodes between two spends of a coin. The liar approves both, but only to some nodes. */
    private void doubleSpend() {
        List<Hash> rivals = spender.split(RandomFaultScenarios.randomPartition(random, network));
        if (has(Feature.LIAR) && !rivals.isEmpty()) {
            network.nodes().stream()
                    .filter(_ -> random.nextBoolean())
                    .forEach(node ->
                            PaymentScenarios.approveUnchecked(
                                    network, network.node(LIAR), node, rivals));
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
