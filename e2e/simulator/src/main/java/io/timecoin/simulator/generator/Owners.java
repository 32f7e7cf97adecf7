package io.timecoin.simulator.generator;

import io.timecoin.node.certificate.recovery.RecoveryPlan;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.simulator.actor.ImpatientSurvivors;
import io.timecoin.simulator.actor.StoreOwners;
import io.timecoin.simulator.actor.SurvivorGroup;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.VirtualDisk;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Does to the nodes of a generated run what their owners can do, within what the manual allows. */
public final class Owners {
    /** The one node that may lose its disk. */
    private static final int FORGETFUL = 2;

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final Random random;
    private final FaultInjector faults;
    private final StoreOwners stores;
    private Optional<VirtualDisk> diskSnapshot = Optional.empty();
    private boolean hasLostDisk;

    public Owners(
            Simulation simulation, VirtualNetwork network, Random random, FaultInjector faults) {
        this.simulation = simulation;
        this.network = network;
        this.random = random;
        this.faults = faults;
        this.stores = new StoreOwners(simulation, network, random);
    }

    /** Asks one node to stop, or many at once, and starts each again later. */
    public void stopGracefully(VirtualNode one) {
        Set<VirtualNode> asked = random.nextBoolean() ? Set.of(one) : faults.some();
        network.up().stream().filter(asked::contains).forEach(this::stop);
    }

    /** Takes down as many voters as the set tolerates, and asks another to stop, which must wait for minutes. */
    public void stopWithoutSpareVoter() {
        faults.end();
        network.startAll();
        MemberSet voters = network.members();
        List<VirtualNode> nodes =
                network.nodes().stream()
                        .filter(node -> voters.contains(node.signer().publicKey()))
                        .toList();
        nodes.reversed().stream()
                .limit(voters.size() - voters.quorum())
                .forEach(VirtualNode::crash);
        stop(nodes.getFirst());
    }

    private void stop(VirtualNode node) {
        if (node.config().coordinatesShutdown()) {
            node.requestShutdown(_ -> faults.startLater(node));
        } else {
            faults.takeDown(node);
        }
    }

    /** Repairs the node's store. People do that when things are broken, so it may reach no up-to-date voter afterwards. */
    public void repair(VirtualNode node) {
        if (stores.repair(node)) {
            if (random.nextBoolean()) {
                faults.isolate(node);
            }
            network.start(node);
        }
    }

    /** A node that has lost its disk counts as faulty, so the voters must tolerate it beside any liar. */
    public void loseDisk() {
        VirtualNode node = network.node(FORGETFUL);
        long liars = network.nodes().stream().filter(VirtualNode::isByzantine).count();
        if (Math.min(network.genesis().memberSet().faulty(), network.members().faulty()) <= liars) {
            return;
        }
        hasLostDisk = true;
        node.crash();
        Optional<VirtualDisk> old = diskSnapshot.filter(_ -> random.nextBoolean());
        diskSnapshot = Optional.of(node.disk().snapshot());
        simulation.loseDisk(node);
        simulation.forgetVotes(node);
        old.ifPresent(snapshot -> {
            node.disk().putBack(snapshot);
            simulation.reached(Situation.DISK_SNAPSHOT);
        });
        network.start(node);
    }

    public void rewind() {
        diskSnapshot = Optional.empty();
        stores.rewind();
    }

    /** Some voters are lost as they are, in the middle of whatever faults there are. The rest recover, and the lost return as followers. */
    public void recover() {
        if (random.nextBoolean()) {
            faults.splitVotesUntilLocksDiffer();
        }
        MemberSet voters = network.members();
        List<VirtualNode> honest =
                network.nodes().stream()
                        .filter(node ->
                                voters.contains(node.signer().publicKey()) && !node.isByzantine())
                        .filter(node -> !hasLostDisk || node != network.node(FORGETFUL))
                        .collect(Collectors.toCollection(ArrayList::new));
        if (honest.size() < voters.honestWitness()) {
            return;
        }
        Collections.shuffle(honest, random);
        List<VirtualNode> survivors =
                honest.subList(
                        0, Math.min(honest.size(), voters.honestWitness() + random.nextInt(2)));
        network.nodes().stream()
                .filter(node -> !survivors.contains(node))
                .forEach(VirtualNode::crash);
        faults.end();
        for (VirtualNode node : survivors) {
            // A shutdown that is still waiting would end it in the middle of a step.
            if (!node.isUp() || node.isStopping()) {
                node.crash();
                network.start(node);
            }
        }
        Optional<RecoveryPlan> plan =
                new ImpatientSurvivors(simulation, network, random, survivors).recover();
        plan.ifPresent(completed -> {
            network.nodes().forEach(node -> SurvivorGroup.accept(node, completed));
            diskSnapshot = Optional.empty();
        });
        network.startAll();
        plan.ifPresent(completed -> {
            network.await(
                    Duration.ofMinutes(2),
                    () -> network.node(0).height() >= completed.id().height(),
                    "a lost voter follows the recovery");
            stores.recovered();
        });
    }
}
