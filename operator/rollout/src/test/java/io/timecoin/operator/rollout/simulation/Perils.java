package io.timecoin.operator.rollout.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.spec.BlockGateSpec;
import io.timecoin.crds.v1alpha1.spec.BlockGateTiming;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.DeregistrationChecks;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * What gets round a rule that trusts the status or the templates: faults that come late or lie outside the spec, a lost
 * status, reboots, and scaling beside a bad change. Chance alone would rarely line these up, so each episode steers
 * towards one of them, on a network of any size and settings.
 */
final class Perils {
    /** The time that the final gate has beyond its blocks. */
    private static final Duration FINAL_MARGIN = Duration.ofMinutes(5);

    private final Dice dice;
    private final World world;
    private final Scenario scenario;
    private final FakeNetwork network;
    private final Owner owner;
    private final Caretaker caretaker;

    Perils(Dice dice, World world, Owner owner, Caretaker caretaker) {
        this.dice = dice;
        this.world = world;
        this.owner = owner;
        this.caretaker = caretaker;
        scenario = world.scenario;
        network = world.network;
    }

    /** May give the network a rule set without extra blocks, and a voter that is far from the others. */
    void prepare() {
        if (dice.oneIn(4)) {
            world.note("a rule set without extra blocks");
            network.follow(4);
        }
        if (dice.oneIn(4)) {
            String name = dice.pick(world.ledger.voters()).name;
            int missed = 1 + dice.below(4);
            world.note("%s misses %d blocks after each that it signs".formatted(name, missed));
            network.moveAway(name, missed);
            world.pass(blocks(missed + 3));
        }
    }

    /** May do something that can happen at any moment. */
    void interrupt() {
        switch (dice.below(12)) {
            case 0 -> loseStatus();
            case 1 -> reboot();
            case 2 -> payments();
            default -> {}
        }
    }

    /** Runs an episode, if the network is healthy and at rest. */
    void episode() {
        world.reconcile();
        if (!isHealthy()) {
            return;
        }
        switch (dice.below(8)) {
            case 0 -> restartWithBadFiles();
            case 1 -> shrinkBesideABadImage();
            case 2 -> addABadPool();
            case 3 -> loseStatusInABadWave();
            case 4 -> failAfterTheFirstBlock();
            case 5 -> rollOut(Fault.ABSTAINS).untilAtRest();
            case 6 -> fallSilentBeforeABadImage();
            default -> rebootInTheFinalGate();
        }
        caretaker.followTheConditions();
    }

    boolean isHealthy() {
        return world.isTrue(ConditionType.ROLLOUT_COMPLETE)
                && world.isTrue(ConditionType.SCALED)
                && !scenario.isSuspended()
                && scenario.operator.pruned.isEmpty()
                && network.nodes().stream()
                        .allMatch(node -> world.ledger.isLive(node) && !node.isAiling && !node.restartWanted);
    }

    /** A tag has moved, which concerns every pool, or the ConfigMap of one has changed. */
    private void restartWithBadFiles() {
        Set<String> pools =
                dice.oneIn(3)
                        ? Set.of(dice.pick(world.ledger.voters()).pool)
                        : network.nodes().stream()
                                .map(node -> node.pool)
                                .collect(Collectors.toCollection(TreeSet::new));
        if (pools.size() == 1) {
            owner.edit(
                    "a ConfigMap of its own",
                    tree ->
                            poolNamed(tree, pools.iterator().next())
                                    .withObject("/labels")
                                    .put("configMap", "own" + owner.edits()));
            caretaker.followTheConditions();
        }
        Behaviour behaviour =
                dice.pick(
                        List.of(
                                Behaviour.NEVER_SIGNS,
                                Behaviour.NEVER_SIGNS,
                                Behaviour.NEVER_APPROVES,
                                Behaviour.CRASHES));
        world.note("what %s read at their start makes them %s".formatted(pools, behaviour));
        network.spoilStarts(pools, behaviour);
        switch (dice.below(pools.size() == 1 ? 4 : 2)) {
            case 0 -> owner.edit("restartAt", owner::restartAt);
            case 1 -> restartAll();
            default -> owner.edit("a new image", owner::newImage);
        }
        untilAtRest();
        world.note("what they read is good again");
        network.spoilStarts(Set.of(), Behaviour.GOOD);
        restartAll();
    }

    private void restartAll() {
        world.note("a restart of all");
        network.names().forEach(network::wantRestart);
    }

    private void shrinkBesideABadImage() {
        boolean corrects = dice.oneIn(2);
        if (!corrects) {
            owner.edit("onFailure", tree -> tree.withObject("/rollout").put("onFailure", "Pause"));
        }
        rollOut(Fault.NEVER_SIGNS).untilFirstWaveIsUp();
        int removals = Math.min(2 + dice.below(5), network.quorum().members() - DeregistrationChecks.MIN_VOTERS);
        if (!corrects) {
            untilAtRest();
        }
        owner.edit(
                "the size",
                tree -> {
                    shrink(tree, removals);
                    if (corrects) {
                        owner.newImage(tree);
                    }
                });
        owner.confirmSize();
        world.passUntil(longWait(), () -> world.leaders.areUpToDate() && world.isTrue(ConditionType.SCALED));
    }

    /** It spares the masternodes of the first wave, which are the first of the lowest tier. */
    private void shrink(ObjectNode tree, int removals) {
        int left = removals;
        for (JsonNode pool : pools(tree)) {
            if (!pool.path("tier").asText().equals("None")) {
                int taken = Math.min(left, pool.path("replicas").asInt());
                ((ObjectNode) pool).put("replicas", pool.path("replicas").asInt() - taken);
                left -= taken;
            }
        }
    }

    /** No gate sees the pool, so its fault becomes stable. It is then removed or corrected. */
    private void addABadPool() {
        String name = "extra" + owner.edits();
        int replicas = Math.min(network.quorum().members() / 2 + 1, 5);
        BlockGateSpec gate = scenario.spec().rollout().gates().blocks();
        // Where the spec waives signatures, such a pool may halt the chain, and then cannot leave.
        boolean demandsSignatures = gate.signedByUpgraded() && gate.when() != BlockGateTiming.FINAL;
        Fault fault = dice.oneIn(3) || !demandsSignatures ? Fault.of(Behaviour.NEVER_APPROVES) : Fault.NEVER_SIGNS;
        owner.edit(
                "a bad pool",
                tree ->
                        pools(tree)
                                .addObject()
                                .put("name", name)
                                .put("tier", "Gold")
                                .put("replicas", replicas)
                                .withObject("/labels")
                                .put(Fault.LABEL, fault.name()));
        world.passUntil(
                longWait().plus(blocks(3 * replicas)),
                () -> world.leaders.areUpToDate() && world.isTrue(ConditionType.SCALED));
        if (dice.oneIn(2)) {
            owner.edit("a correction", owner::correct);
        } else {
            owner.edit("no bad pool", tree -> pools(tree).remove(pools(tree).size() - 1));
        }
        caretaker.followTheCure();
    }

    private void loseStatusInABadWave() {
        rollOut(dice.oneIn(2) ? Fault.NEVER_SIGNS : dice.pick(Fault.ALL)).untilFirstWaveIsUp();
        loseStatus();
        untilAtRest();
    }

    private void failAfterTheFirstBlock() {
        rollOut(Fault.SIGNS_ONCE).untilFirstWaveIsUp();
        owner.pause(true);
        world.pass(blocks(dice.pick(2, 5, 5, 7)));
        owner.pause(false);
        untilAtRest();
    }

    /** A voter stops signing by itself, for just longer than late votes could explain. */
    private void fallSilentBeforeABadImage() {
        if (network.quorum().faultTolerance() == 0) {
            return;
        }
        FakeNode node = world.ledger.voters().getFirst();
        world.note(node.name + " stops signing");
        node.spoiled = Optional.of(Behaviour.NEVER_SIGNS);
        node.behaviour = Behaviour.NEVER_SIGNS;
        world.pass(blocks(3 + node.distance).plusMinutes(2));

        rollOut(Fault.NEVER_SIGNS).untilAtRest();
        if (node.spoiled.isPresent()) {
            world.note(node.name + " signs again");
            node.spoiled = Optional.empty();
            node.behaviour = Behaviour.GOOD;
        }
    }

    /** Only a reboot after blocks that took longer than the gate's margin can outlast the deadline. */
    private void rebootInTheFinalGate() {
        BlockGateSpec gate = scenario.spec().rollout().gates().blocks();
        boolean isLong = !Gates.requiresBlocksInEveryWave(scenario.spec()) && Gates.areBlocksRare(scenario.spec());
        int minAdvance = isLong ? 5 + (int) FINAL_MARGIN.dividedBy(network.interval()) : gate.minAdvance();
        setMinAdvance(minAdvance);
        if (dice.oneIn(2)) {
            owner.edit("restartAt", owner::restartAt);
        } else {
            owner.edit("a new image", owner::newImage);
        }
        untilAtRestOr(() -> scenario.rollout().step() == RolloutStep.FINAL_GATE);
        long height = network.height() + minAdvance - 2;
        world.passUntil(blocks(minAdvance), () -> isAtRest() || network.height() >= height);
        world.passUntil(
                network.interval().multipliedBy(dice.below(8)).dividedBy(10).truncatedTo(ChronoUnit.SECONDS),
                this::isAtRest);
        reboot();
        world.passUntil(blocks(minAdvance), this::isAtRest);
        untilAtRest();
        setMinAdvance(gate.minAdvance());
    }

    private void setMinAdvance(int blocks) {
        owner.edit("minAdvance", tree -> tree.withObject("/rollout/gates/blocks").put("minAdvance", blocks));
    }

    /** The checkpoint has a rollout that has failed, so only one on its way forward is lost. */
    private void loseStatus() {
        world.reconcile();
        boolean isForward =
                RolloutPhase.of(scenario.rollout()) instanceof RolloutPhase.RollingOut
                        && scenario.rollout().revision().equals(scenario.revision());
        if (isForward
                && !scenario.isSuspended()
                && !scenario.revision().equals(Revision.of(world.ledger.stable()).id())
                && network.nodes().stream().noneMatch(node -> node.assigned.isEmpty() && node.instances > 0)) {
            world.note("the status is lost");
            scenario.operator.loseStatus();
            world.reconcile();
        }
    }

    /** The Pod stays, and the kubelet counts a restart. */
    private void reboot() {
        FakeNode node = dice.pick(world.ledger.voters());
        if (world.ledger.isLive(node)) {
            world.note("the host of %s reboots".formatted(node.name));
            world.properties.harmed();
            network.breakHost(node.name, true);
            world.after(
                    dice.seconds(6, 12),
                    () -> {
                        if (node.hostBroken && network.nodes().contains(node)) {
                            world.note("the host of %s is back".formatted(node.name));
                            network.endReboot(node.name);
                        }
                    });
        }
    }

    private void payments() {
        world.note("payments flow");
        network.keepBusy(true);
        world.after(dice.seconds(30, 120, 400), () -> network.keepBusy(false));
    }

    private Perils rollOut(Fault fault) {
        owner.edit("a bad image", tree -> owner.badImage(tree, fault));
        return this;
    }

    private void untilFirstWaveIsUp() {
        world.passUntil(
                longWait(),
                () ->
                        isAtRest()
                                || world.ledger.voters().stream()
                                        .anyMatch(node -> world.ledger.runsChange(node) && node.isUp(network.now())));
    }

    /** Promotes canaries, so that a hold does not hide how far the change would spread. */
    void untilAtRest() {
        untilAtRestOr(() -> false);
    }

    void untilAtRestOr(BooleanSupplier condition) {
        world.passUntil(
                longWait(),
                () -> {
                    if (world.leaders.areUpToDate()) {
                        owner.promote();
                    }
                    return isAtRest() || condition.getAsBoolean();
                });
    }

    private boolean isAtRest() {
        return world.leaders.areUpToDate() && scenario.rollout().completedAt() != null;
    }

    private Duration longWait() {
        return world.deadline().plus(blocks(4)).plusMinutes(2);
    }

    private Duration blocks(int count) {
        return network.interval().multipliedBy(count);
    }

    private static ArrayNode pools(ObjectNode tree) {
        return GeneratedSpec.pools(tree);
    }

    private static ObjectNode poolNamed(ObjectNode tree, String name) {
        return (ObjectNode)
                pools(tree)
                        .valueStream()
                        .filter(pool -> pool.path("name").asText().equals(name))
                        .findFirst()
                        .orElseThrow();
    }
}
