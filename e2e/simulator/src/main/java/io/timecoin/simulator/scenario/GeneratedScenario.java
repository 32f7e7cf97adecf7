package io.timecoin.simulator.scenario;

import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.simulator.actor.Churn;
import io.timecoin.simulator.actor.HonestOwner;
import io.timecoin.simulator.actor.HostilePayer;
import io.timecoin.simulator.actor.RivalPayer;
import io.timecoin.simulator.actor.SimulatedRegistrar;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.actor.Treasury;
import io.timecoin.simulator.actor.Victim;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.forgery.Forger;
import io.timecoin.simulator.generator.FaultInjector;
import io.timecoin.simulator.generator.Feature;
import io.timecoin.simulator.generator.Owners;
import io.timecoin.simulator.generator.TimeLapse;
import io.timecoin.simulator.network.Timescale;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Generates a scenario from its seed: size, block interval, CPU speed, scheduling and a set of simultaneous {@link Feature}s. It
 * finds bugs in the interaction of features. Afterwards all faults are repaired, and the network must recover.
 */
final class GeneratedScenario {
    private static final List<Integer> SIZES = List.of(4, 4, 4, 4, 5, 5, 7, 7, 10);
    private static final List<Integer> INTERVAL_SECONDS = List.of(2, 2, 5, 20);

    /** Intervals at which a quiet stretch is few enough blocks. */
    private static final List<Integer> LONG_INTERVAL_SECONDS = List.of(5, 30, 600);

    /** Shares of a core. */
    private static final List<Double> SPEEDS = List.of(1.0, 0.3, 0.1);

    /** Coins beyond the spender's own, so that payments can last for the whole run. */
    private static final List<Integer> EXTRA_COINS = List.of(0, 0, 60, 200);

    /** Features that take long, and happen once in a run. */
    private static final Set<Feature> ONCE = Set.of(Feature.RECOVERY, Feature.QUIET_STRETCHES);

    /** Sizes of a hostile payer's payments. The largest make a run ten times as long, so only the smallest networks get them. */
    private static final List<Integer> HOSTILE_BYTES =
            List.of(20_000, 20_000, 20_000, TransactionRules.MAX_BYTES);

    private static final int MAX_BURST = 30;
    private static final int ACTIONS = 40;
    private static final int LONGEST_PAUSE_MILLIS = 2_500;

    /** After the repair, every node commits a new block within this time plus one interval. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    /** The one node that may lie. */
    private static final int LIAR = 1;

    /** The one node that may run an earlier release. */
    private static final int EARLIER_RELEASE = 3;

    private final Simulation simulation;
    private final Random random;
    private final Set<Feature> features;
    private final VirtualNetwork network;
    private final Spender spender;
    private final Treasury treasury;
    private final RivalPayer payer;
    private final HostilePayer hostile;
    private final FaultInjector faults;
    private final Owners owners;
    private final TimeLapse time;
    private Optional<Forger> forger = Optional.empty();

    private GeneratedScenario(Simulation simulation) {
        this.simulation = simulation;
        // Some draws of Random hardly differ between neighbouring seeds.
        this.random = new Random(new SplittableRandom(simulation.random().nextLong()).nextLong());
        this.features = Feature.pick(random);
        List<Genesis.Allocation> coins = new ArrayList<>(SimulatedRegistrar.allocations());
        coins.addAll(Spender.allocations(any(EXTRA_COINS)));
        coins.addAll(Treasury.allocations());
        coins.addAll(RivalPayer.allocations());
        if (has(Feature.HOSTILE_PAYER)) {
            coins.addAll(HostilePayer.allocations());
        }
        int interval = any(has(Feature.QUIET_STRETCHES) ? LONG_INTERVAL_SECONDS : INTERVAL_SECONDS);
        this.network =
                simulation.network(
                        any(SIZES), Duration.ofSeconds(interval), AdmissionRule.FREE, coins);
        this.spender =
                new Spender(network, random, has(Feature.DOUBLE_SPENDS) && random.nextBoolean());
        this.treasury = new Treasury(network);
        this.payer = new RivalPayer(simulation, network, random, spender);
        this.hostile =
                new HostilePayer(
                        simulation,
                        network,
                        random,
                        spender,
                        new Victim(network, spender),
                        network.nodes().size() == SIZES.getFirst()
                                ? any(HOSTILE_BYTES)
                                : HOSTILE_BYTES.getFirst());
        this.faults = new FaultInjector(network, random);
        this.owners = new Owners(simulation, network, random, faults);
        this.time = new TimeLapse(simulation, network, random);
    }

    static void run(Simulation simulation) {
        GeneratedScenario scenario = new GeneratedScenario(simulation);
        try {
            scenario.run();
        } catch (Violation found) {
            throw new Violation(found.getMessage() + " (" + scenario + ")", found);
        }
    }

    private void run() {
        HonestOwner owner = new HonestOwner(network, spender);
        start(owner);
        Churn churn =
                new Churn(
                        network,
                        random,
                        new SimulatedRegistrar(network, random, spender),
                        network.members().size());
        if (has(Feature.MEMBERSHIP_CHANGES)) {
            churn.next();
        }
        spender.start();
        if (has(Feature.RIVALS)) {
            payer.start();
        }
        List<Feature> left = new ArrayList<>(features);
        for (int i = 0; i < ACTIONS && !left.isEmpty(); i++) {
            network.run(Duration.ofMillis(random.nextInt(1, LONGEST_PAUSE_MILLIS)));
            Feature feature = any(left);
            if (!ONCE.contains(feature) || (random.nextBoolean() && left.remove(feature))) {
                act(feature, any(network.nodes()));
            }
        }
        network.up().forEach(node -> OverloadScenarios.requireWithinHeapBudget(simulation, node));
        churn.stop();
        spender.stop();
        payer.stop();
        requireRecovery(owner);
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
        if (has(Feature.EARLIER_RELEASE)) {
            network.node(EARLIER_RELEASE).config().runEarlierRelease();
        }
        VirtualNode liar = network.node(LIAR);
        if (has(Feature.FORGER)) {
            forger =
                    Optional.of(
                            Forger.corrupt(
                                    network,
                                    liar,
                                    new Random(random.nextLong()),
                                    payer::unpublished));
        }
        if (has(Feature.LIAR)) {
            simulation.corrupt(network, liar);
            simulation.corruptBlocks(network, liar);
            simulation.corruptApprovals(network, liar, owner.baitFor(liar));
        }
        OverloadScenarios.runAllAt(network, any(SPEEDS));
        network.startAll();
        network.run(Duration.ofSeconds(4));
        time.skipBetweenSlots();
    }

    private void act(Feature feature, VirtualNode node) {
        switch (feature) {
            case CRASHES -> faults.crashAtWrite(node);
            case INTERRUPTIONS -> faults.interrupt(node);
            case OUTAGES -> faults.takeDown(node);
            case LOST_DISK -> owners.loseDisk();
            case PARTITIONS -> faults.partitionOrHeal();
            case MESSAGE_LOSS -> faults.loseMessages();
            case SPLIT_VOTES -> faults.splitVotes(node);
            case SLOW_DISKS -> faults.slowDisk(node);
            case SLOWDOWNS -> faults.slowDown(node);
            case WRONG_CLOCKS -> faults.skewClock(node);
            case LATENCY -> faults.changeLatency();
            case PRUNING -> faults.prune(node);
            case LARGE_PAYMENTS -> spender.submit(treasury.pay(1, random.nextInt(2, 3_000)));
            case BURSTS -> spender.burst(random.nextInt(MAX_BURST));
            case DOUBLE_SPENDS -> doubleSpend();
            case RIVALS -> payer.sendLateRivals();
            case HOSTILE_PAYER -> hostile.move();
            case GRACEFUL_STOPS -> owners.stopGracefully(node);
            case REPAIRS -> owners.repair(node);
            case REWIND -> owners.rewind();
            case RECOVERY -> owners.recover();
            case QUIET_STRETCHES -> keepQuiet();
            case LIAR, FORGER, EARLIER_RELEASE, MEMBERSHIP_CHANGES, RULE_SET_3 -> {}
        }
    }

    private void keepQuiet() {
        payer.stop();
        network.run(Duration.ofMillis(LONGEST_PAUSE_MILLIS));
        if (has(Feature.GRACEFUL_STOPS) && random.nextBoolean()) {
            owners.stopWithoutSpareVoter();
            time.liveThroughTenMinutes();
            network.startAll();
        } else {
            time.passQuietStretch();
        }
        payer.sendLateRivals();
        if (has(Feature.RIVALS)) {
            payer.start();
        }
    }

    /** Splits the nodes between two spends of a coin. A liar approves both, but only to some nodes. */
    private void doubleSpend() {
        List<Hash> rivals = spender.split(faults.some());
        VirtualNode liar = network.node(LIAR);
        if (liar.isByzantine() && !rivals.isEmpty()) {
            network.nodes().stream()
                    .filter(_ -> random.nextBoolean())
                    .forEach(
                            node -> PaymentScenarios.approveUnchecked(network, liar, node, rivals));
        }
    }

    private void requireRecovery(HonestOwner owner) {
        faults.end();
        network.startAll();
        long next = network.height() + 1;
        network.await(
                RECOVERY_TIMEOUT.plus(network.blockInterval()),
                () -> network.reached(next),
                "blocks resume");
        owner.pay();
        if (has(Feature.HOSTILE_PAYER)) {
            hostile.attack();
        }
        // Enough fast clocks decide blocks early, and no further block is due until time catches
        // up.
        network.await(
                Duration.ofSeconds(FaultInjector.MAX_SKEW_SECONDS),
                () -> network.due() >= network.height(),
                "the slot of the latest block begins");
        // It would keep making split payments final, one after the other, so that there is never a
        // moment when all are in blocks.
        forger.ifPresent(Forger::stop);
        PaymentScenarios.settle(simulation, network, spender);
        payer.requireForgeriesRefused();
    }

    private boolean has(Feature feature) {
        return features.contains(feature);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return "%d nodes, blocks every %s, %s"
                .formatted(network.nodes().size(), network.blockInterval(), features);
    }
}
