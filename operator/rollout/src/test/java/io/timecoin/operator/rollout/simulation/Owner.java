package io.timecoin.operator.rollout.simulation;

import static io.timecoin.operator.rollout.simulation.GeneratedSpec.pool;
import static io.timecoin.operator.rollout.simulation.GeneratedSpec.pools;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AbortAnnotation;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What the owner of a network does: edits of any kind, restarts, pauses, promotions and aborts. */
final class Owner {
    private final Dice dice;
    private final World world;
    private final Scenario scenario;
    private final FakeNetwork network;
    private final boolean runsPods;
    private final Map<String, String> annotations = new HashMap<>();
    private final List<String> images = new ArrayList<>();
    private int edits;

    Owner(Dice dice, World world) {
        this.dice = dice;
        this.world = world;
        scenario = world.scenario;
        network = world.network;
        runsPods = !dice.oneIn(3);
        images.add(scenario.spec().image());
        network.nodes().forEach(node -> node.isPod = runsPods);
    }

    /** How many edits there have been. */
    int edits() {
        return edits;
    }

    /** Makes an edit that may start a rollout. */
    void change() {
        switch (dice.below(20)) {
            case 0, 1, 2, 3 -> edit("a new image", this::newImage);
            case 4, 5 -> edit("a label", tree -> label(tree, "ticket"));
            case 6, 7, 8 -> edit("a bad image", this::badImage);
            case 9, 10 -> edit("a bad setting", this::badSetting);
            case 11, 12 -> edit("a new image and a bad setting", both(this::newImage, this::badSetting));
            case 13 -> edit("a label of each pool and a bad setting", both(this::labelAll, this::badSetting));
            case 14 -> edit("a mistyped setting", tree -> label(tree, Fault.MISTYPED));
            case 15 -> edit("the size", this::resize);
            case 16 ->
                    edit("the size and the image", both(this::resize, dice.oneIn(3) ? this::badImage : this::newImage));
            case 17 -> edit("restartAt", this::restartAt);
            case 18 -> restart();
            default -> goBack();
        }
    }

    /** Does what an owner may do while a rollout is under way. */
    void intervene() {
        switch (dice.below(12)) {
            case 0, 1 -> promote();
            case 2, 3 -> abort();
            case 4 -> pause(!scenario.spec().rollout().paused());
            case 5, 6, 7 -> {
                pause(true);
                world.pass(dice.oneIn(4) ? dice.seconds(10) : world.deadline().plusSeconds(30));
                pause(false);
            }
            case 8 -> edit("a correction", both(this::correct, this::newImage));
            case 9 -> goBack();
            case 10 -> edit("the size", this::resize);
            default -> edit("no restartAt", tree -> tree.withObject("/rollout").remove("restartAt"));
        }
    }

    private static Consumer<ObjectNode> both(Consumer<ObjectNode> first, Consumer<ObjectNode> second) {
        return first.andThen(second);
    }

    void newImage(ObjectNode tree) {
        tree.put("image", "time-node:1.%d.0".formatted(edits));
        images.add(tree.path("image").asText());
    }

    private void badImage(ObjectNode tree) {
        badImage(tree, dice.oneIn(5) ? Fault.NEVER_PROPOSES : anyFault());
    }

    void badImage(ObjectNode tree, Fault fault) {
        tree.put("image", "%s/time-node:1.%d.0".formatted(fault.name(), edits));
    }

    /** Only the blocks show a voter that signs nothing, so that fault has the most ways to slip through. */
    private Fault anyFault() {
        return dice.oneIn(2) ? Fault.NEVER_SIGNS : dice.pick(Fault.ALL);
    }

    /** No gate can see that one pool proposes nothing while others do. */
    private void badSetting(ObjectNode tree) {
        Fault fault = anyFault();
        if (!fault.equals(Fault.NEVER_PROPOSES)) {
            pool(tree, dice.below(voterPools().size())).withObject("/labels").put(Fault.LABEL, fault.name());
        }
    }

    void label(ObjectNode tree, String key) {
        pool(tree, dice.below(pools(tree).size())).withObject("/labels").put(key, "v" + edits);
    }

    private void labelAll(ObjectNode tree) {
        pools(tree).forEach(pool -> pool.withObject("/labels").put("ticket", "v" + edits));
    }

    void restartAt(ObjectNode tree) {
        tree.withObject("/rollout").put("restartAt", "r" + edits);
    }

    /** Takes the faults out of the spec, and goes back to the stable image if its own is bad. */
    void correct(ObjectNode tree) {
        pools(tree).forEach(pool -> pool.withObject("/labels").remove(List.of(Fault.MISTYPED, Fault.LABEL)));
        if (Fault.ofImage(tree.path("image").asText()).isPresent()) {
            tree.put("image", world.ledger.stable().image());
        }
    }

    private List<MasternodePool> voterPools() {
        return scenario.spec().masternodes().stream().filter(pool -> pool.tier() != Tier.NONE).toList();
    }

    /** Adds or drops a masternode or a pool, or replaces one. It prefers a pool with a dead masternode. */
    void resize(ObjectNode tree) {
        List<MasternodePool> pools = voterPools();
        int index =
                IntStream.range(0, pools.size())
                        .filter(i ->
                                network.nodes().stream()
                                        .anyMatch(node -> node.hostBroken && node.pool.equals(pools.get(i).name())))
                        .findFirst()
                        .orElseGet(() -> dice.below(pools.size()));
        int replicas = pools.get(index).replicas();
        int total = pools.stream().mapToInt(MasternodePool::replicas).sum();
        int kind = dice.below(5);
        if (kind == 0 && total > 3 && replicas > 0) {
            pool(tree, index).put("replicas", replicas - 1);
        } else if (kind == 1 && total - replicas >= 3) {
            pools(tree).remove(index);
        } else if (kind == 2 && replicas > 0) {
            int other = (index + 1) % pools.size();
            pool(tree, index).put("replicas", replicas - 1);
            pool(tree, other).put("replicas", pool(tree, other).path("replicas").asInt() + 1);
        } else if (kind == 3) {
            pool(tree, index).put("replicas", replicas + 1);
        } else {
            pool(tree, index).put("name", "pool" + edits);
        }
    }

    /** Returns to the stable spec, or only to an earlier image. */
    private void goBack() {
        if (dice.oneIn(2)) {
            edits++;
            apply("the stable spec", world.ledger.stable());
        } else {
            edit("an earlier image", tree -> tree.put("image", dice.pick(images)));
        }
    }

    private void restart() {
        List<String> names =
                network.nodes().stream().filter(node -> !node.stopped && dice.oneIn(2)).map(node -> node.name).toList();
        world.note("a restart of " + names);
        names.forEach(network::wantRestart);
    }

    void pause(boolean isPaused) {
        edit("paused: " + isPaused, tree -> tree.withObject("/rollout").put("paused", isPaused));
    }

    void edit(String what, Consumer<ObjectNode> change) {
        edits++;
        apply(what, Networks.edit(scenario.spec(), change));
    }

    private void apply(String what, TimeNetworkSpec next) {
        Revision revision = Revision.of(next);
        scenario.apply(next, Behaviour.GOOD);
        network.nodes().forEach(node -> node.isPod = runsPods);
        scenario.revisions
                .poolsOf(revision.id())
                .forEach((pool, template) ->
                        Fault.of(template).ifPresent(fault -> fault.define(network, revision, pool)));
        TimeNetworkSpec stable = world.ledger.stable();
        if (world.ledger.hasCompleted(next.image()) && Revision.of(next, stable.image()).equals(Revision.of(stable))) {
            world.properties.restartRules.release(revision.id());
        }
        world.note(
                "edit of %s to %s %s %s"
                        .formatted(
                                what,
                                revision.id(),
                                next.image(),
                                next.masternodes().stream()
                                        .map(pool ->
                                                pool.name()
                                                        + "="
                                                        + pool.replicas()
                                                        + (pool.labels().isEmpty() ? "" : new TreeMap<>(pool.labels())))
                                        .toList()));
    }

    void promote() {
        if (Promotions.hold(scenario.rollout()).isPresent()) {
            world.properties.restartRules.promote(scenario.rollout().revision());
            annotate(Promotions.ANNOTATION, Promotions.valueFor(scenario.rollout()));
        }
    }

    /** The annotation is removed at once, as a GitOps tool may do. */
    private void abort() {
        world.reconcile();
        RolloutStatus rollout = scenario.rollout();
        boolean hasEnded = rollout.step() == RolloutStep.COMPLETE || rollout.step() == RolloutStep.ROLLED_BACK;
        if (hasEnded
                || rollout.revision().equals(Revision.of(world.ledger.stable()).id())
                || !rollout.revision().equals(scenario.revision())) {
            return;
        }
        world.ledger.abort();
        annotate(AbortAnnotation.ANNOTATION, rollout.revision() + "@" + edits++);
        world.reconcile();
        annotations.remove(AbortAnnotation.ANNOTATION);
        scenario.annotate(annotations);
        world.reconcile();
        assertThat(scenario.rollout().step())
                .as("the step after an abort")
                .isIn(
                        RolloutStep.ROLLING_BACK,
                        RolloutStep.FINAL_GATE_OF_ROLLBACK,
                        RolloutStep.ROLLED_BACK,
                        RolloutStep.FAILED);
    }

    /** Confirms the number of masternodes in the spec. */
    void confirmSize() {
        int size = scenario.spec().masternodes().stream().mapToInt(MasternodePool::replicas).sum();
        annotate(ReconcileInput.CONFIRMED_SIZE, Integer.toString(size));
    }

    void annotate(String key, String value) {
        if (!value.equals(annotations.put(key, value))) {
            world.note(key + ": " + value);
            scenario.annotate(annotations);
        }
    }
}
