package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.simulation.FakeRevisions.Template;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What happens to a network without its owner: hosts and nodes fail, the operator is away, and other tools delete
 * objects.
 */
final class Mishaps {
    static final String SAVE_THE_CHAIN = "save the chain";

    private final Dice dice;
    private final World world;
    private final Scenario scenario;
    private final FakeNetwork network;

    Mishaps(Dice dice, World world) {
        this.dice = dice;
        this.world = world;
        scenario = world.scenario;
        network = world.network;
    }

    void any() {
        switch (dice.below(20)) {
            case 0, 1, 2, 3, 4, 5 -> outage();
            case 6, 7, 8 -> operatorAway();
            case 9 -> ail(anyNode(), dice.oneIn(2));
            case 10, 11 -> rebuild();
            case 12 -> voteLate();
            case 13 -> abstain();
            case 14 -> prune();
            case 15, 16 -> deleteAStatefulSet();
            case 17 -> {
                world.note("a port scanner");
                network.nodes().forEach(node -> node.isScanned = true);
            }
            case 18 -> deleteAllClaims();
            default -> repair(_ -> true);
        }
    }

    /** Takes masternodes down, as may happen just before an edit. */
    void takeSomeDown() {
        if (dice.oneIn(3)) {
            boolean isCurable = dice.oneIn(3);
            dice.some(dice.pick(1, network.quorum().faultTolerance()), world.ledger.voters())
                    .forEach(node -> ail(node, isCurable));
        } else {
            outage();
        }
    }

    /** Any number of hosts, for one reconcile, for minutes, or until somebody repairs them. */
    private void outage() {
        int tolerance = network.quorum().faultTolerance();
        int size = dice.pick(1, 1, 1, tolerance, tolerance, tolerance + 1, 1 + dice.below(network.names().size()));
        List<String> names = dice.some(size, network.names());
        Optional<Duration> length =
                Optional.of(dice.seconds(2, 6, 12, 20, 20, 45, 70, 200, 700, 2_400)).filter(_ -> !dice.oneIn(6));
        Duration sync = dice.seconds(0, 0, 0, 5);
        world.note("outage of %s for %s".formatted(names, length));
        world.properties.harmed();
        for (String name : names) {
            network.syncSlowly(name, sync);
            network.breakHost(name, true);
        }
        length.ifPresent(time -> world.after(time, () -> repair(names::contains)));
    }

    /** A masternode crashes or finds no host on the stable revision, and a change may be its cure. */
    private void ail(FakeNode node, boolean isCurable) {
        Optional<Template> own = scenario.revisions.assignedTo(node);
        if (own.isEmpty() || world.ledger.runsChange(node)) {
            return;
        }
        boolean crashes = dice.oneIn(2);
        Predicate<String> revisions =
                id -> !isCurable || scenario.revisions.of(id, node.pool).filter(own.get()::runsLike).isPresent();
        world.note(
                "%s %s, %s"
                        .formatted(
                                node.name,
                                crashes ? "crashes" : "finds no host",
                                isCurable ? "until it changes" : "whatever it runs"));
        world.properties.harmed();
        node.isAiling = true;
        if (crashes) {
            network.crashOn(node.name, revisions);
        } else {
            network.findNoHostOn(node.name, revisions);
        }
    }

    /** Ends the outages and ailments of these masternodes. */
    void repair(Predicate<String> which) {
        for (FakeNode node : network.nodes()) {
            if (which.test(node.name) && (node.hostBroken || node.isAiling)) {
                world.note("repair of " + node.name);
                if (node.isAiling) {
                    node.isAiling = false;
                    network.crashOn(node.name, _ -> false);
                    network.findNoHostOn(node.name, _ -> false);
                }
                if (node.hostBroken) {
                    network.breakHost(node.name, false);
                }
            }
        }
    }

    private void operatorAway() {
        Duration time = dice.oneIn(4) ? Duration.ofSeconds(40) : world.deadline().plusSeconds(70);
        world.note("the operator is away for " + time);
        world.leaders.leave(time);
    }

    /** It prefers a masternode that is starting, because a new image is the usual cause. */
    private void rebuild() {
        FakeNode node =
                network.nodes().stream()
                        .filter(one -> !one.stopped && one.upAt.isAfter(network.now()))
                        .findFirst()
                        .orElseGet(this::anyNode);
        Duration length = dice.oneIn(3) ? Duration.ofSeconds(20) : world.deadline().multipliedBy(2);
        world.note("%s rebuilds for %s".formatted(node.name, length));
        world.properties.harmed();
        network.rebuild(node.name, length);
    }

    private void voteLate() {
        List<String> names = dice.some(1 + dice.below(network.names().size()), network.names());
        world.note("late votes of " + names);
        names.forEach(network::voteLate);
    }

    private void abstain() {
        FakeNode node = anyNode();
        world.note(node.name + " approves nothing until the next block");
        network.abstain(node.name, 1);
    }

    private void prune() {
        String revision = dice.oneIn(2) ? Revision.of(world.ledger.stable()).id() : scenario.revision();
        world.note("pruning of " + revision);
        scenario.operator.pruned.add(revision);
    }

    private void deleteAllClaims() {
        world.note("deletion of all claims");
        scenario.operator.lastCopies = Optional.of(SAVE_THE_CHAIN);
        if (dice.oneIn(2)) {
            world.after(dice.seconds(10, 200), this::saveTheChain);
        }
    }

    void saveTheChain() {
        world.note("a volume keeps the chain");
        scenario.operator.lastCopies = Optional.empty();
    }

    /** It returns with the template that it had, or that the operator last saw, unless a wave assigns it one. */
    private void deleteAStatefulSet() {
        world.reconcile();
        FakeNode node = anyNode();
        Optional<Template> seen = scenario.revisions.assignedTo(node);
        world.reconcile();
        if (seen.isEmpty() || !network.names().contains(node.name)) {
            return;
        }
        Optional<Template> had = scenario.revisions.assignedTo(node);
        boolean orphansPod = dice.oneIn(2);
        world.note("deletion of " + node.name + (orphansPod ? " without its Pod" : ""));
        world.properties.harmed();
        network.delete(node.name, orphansPod);
        int before = scenario.operator.actions().size();
        // The status of a large network lists the masternode only after the first look.
        world.reconcile();
        world.reconcile();
        boolean wasAssigned =
                scenario.operator.actions().stream()
                        .skip(before)
                        .anyMatch(action -> action instanceof Action.Assign && action.masternode().equals(node.name));
        if (world.ledger.isWanted(node.name) && !wasAssigned) {
            assertThat(scenario.revisions.assignedTo(node))
                    .as("the template of the recreated %s", node.name)
                    .isIn(had, seen);
        }
    }

    private FakeNode anyNode() {
        return network.node(dice.pick(network.names()));
    }
}
