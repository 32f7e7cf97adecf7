package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.operator.rollout.ChangePlan;
import io.timecoin.operator.rollout.Forecast;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.Preflight;
import io.timecoin.operator.rollout.StoredObservation;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.DeregistrationChecks;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * An owner who edits a network at random moments, promotes and aborts, while hosts fail. At the end the owner does only
 * what the conditions ask for, which must be enough to reach the spec.
 */
final class EditSequence {
    private static final int STEPS = 7;
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofMinutes(20);
    private static final String MISTYPED = "MISTYPED";
    private static final String SAVE_THE_CHAIN = "save the chain";
    private static final List<Behaviour> FAULTS =
            List.of(Behaviour.CRASHES, Behaviour.CANNOT_HANDSHAKE, Behaviour.WRONG_NETWORK);

    private final Random random;
    private final Random cluster;
    private final Scenario scenario;
    private final FakeNetwork network;
    private final RolloutProperties properties;
    private final Map<String, String> annotations = new HashMap<>();
    private final Map<String, Behaviour> images = new HashMap<>();
    private final Map<String, TimeNetworkSpec> specs = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private int edits;

    EditSequence(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        cluster = new Random(new SplittableRandom(~seed).nextLong());
        scenario = Scenario.fresh(initialSpec()).comparingTemplates();
        network = scenario.network;
        properties = new RolloutProperties(scenario);
        network.admitMasternodes();
        network.seats.byMotion = random.nextBoolean();
        scenario.operator.runPreflights(this::check);
        specs.put(Revision.of(scenario.spec()).id(), scenario.spec());
        scenario.runUntil(RolloutStep.COMPLETE);
    }

    private TimeNetworkSpec initialSpec() {
        return Networks.edit(
                ScalingTest.admitting("Free"),
                tree -> {
                    pool(tree, 0).put("replicas", 1 + random.nextInt(2) * random.nextInt(4));
                    pool(tree, 3).put("replicas", 1 + random.nextInt(2));
                    if (random.nextInt(4) == 0) {
                        pools(tree)
                                .addObject()
                                .put("name", "rpc")
                                .put("tier", "None")
                                .put("replicas", 2);
                    }
                    tree.withObject("/rollout")
                            .put("canary", 1 + random.nextInt(2))
                            .put("promotion", "Manual")
                            .put("progressDeadline", "30s")
                            .put("onFailure", random.nextInt(3) == 0 ? "Pause" : "Rollback");
                    tree.withObject("/rollout/gates")
                            .put("samples", 1)
                            .withObject("/handshakes")
                            .put("stableFor", "1s");
                });
    }

    private Optional<PreflightResult> check(String name) {
        boolean isOfStable = Preflight.running(scenario.status()).orElseThrow().revision() != null;
        boolean isMistyped =
                !isOfStable
                        && scenario.spec().masternodes().stream()
                                .filter(pool -> pool.name().equals(name))
                                .anyMatch(pool -> pool.labels().containsKey(MISTYPED));
        return Optional.of(
                isMistyped
                        ? new PreflightResult.Failed("unknown setting")
                        : new PreflightResult.Passed());
    }

    /** @param withClusterEvents whether other tools also restart or delete masternodes, prune ConfigMaps or claims, and scan ports */
    void run(boolean withClusterEvents) {
        network.nodes().forEach(node -> node.isPod = withClusterEvents);
        try {
            for (int i = 0; i < STEPS; i++) {
                step();
                if (withClusterEvents) {
                    clusterEvent();
                }
                pass(
                        Duration.ofSeconds(
                                random.nextInt(3) == 0 ? random.nextInt(50) : random.nextInt(14)));
            }
            followTheConditions();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "%s%nafter:%n%s%nthen: %s"
                            .formatted(e.getMessage(), String.join("\n", log), describe()),
                    e);
        }
    }

    private void step() {
        switch (random.nextInt(16)) {
            case 0, 1 -> edit("a new image", this::newImage);
            case 2 -> edit("a bad image", this::badImage);
            case 3, 4 -> edit("a label", tree -> label(tree, "ticket"));
            case 5 -> edit("a mistyped setting", tree -> label(tree, MISTYPED));
            case 6 -> edit("the size", this::resize);
            case 7 ->
                    edit(
                            "the size and the image",
                            tree -> {
                                resize(tree);
                                newImage(tree);
                            });
            case 8 -> goBack();
            case 9, 10 -> failOrRepairHost();
            case 11 -> promote();
            case 12 -> abort();
            case 13 ->
                    edit(
                            "paused",
                            tree ->
                                    tree.withObject("/rollout")
                                            .put("paused", !scenario.spec().rollout().paused()));
            case 14 ->
                    edit(
                            "restartAt",
                            tree -> tree.withObject("/rollout").put("restartAt", "r" + edits));
            default -> planAndEdit();
        }
    }

    private void clusterEvent() {
        switch (cluster.nextInt(10)) {
            case 0 -> {
                note("a restart");
                network.nodes().stream()
                        .filter(node -> !node.stopped && cluster.nextBoolean())
                        .forEach(node -> network.wantRestart(node.name));
            }
            case 1 -> {
                String revision =
                        cluster.nextBoolean()
                                ? Objects.requireNonNull(scenario.status().stable()).revision()
                                : Revision.of(scenario.spec()).id();
                note("pruning of " + revision);
                scenario.operator.pruned.add(revision);
            }
            case 2, 3 -> {
                pass(Duration.ofSeconds(cluster.nextInt(8)));
                failOrRepairHost();
            }
            case 4 -> {
                note("a port scanner");
                network.nodes().forEach(node -> node.isScanned = true);
            }
            case 5 -> deleteAStatefulSet();
            case 6 -> {
                note("deletion of all claims");
                scenario.operator.lastCopies = Optional.of(SAVE_THE_CHAIN);
            }
            case 7 -> edit("no restartAt", tree -> tree.withObject("/rollout").remove("restartAt"));
            default -> scenario.operator.lastCopies = Optional.empty();
        }
    }

    /** Its Pod goes too if the quorum can tolerate that. */
    private void deleteAStatefulSet() {
        pass(Duration.ZERO);
        List<MemberStatus> members = scenario.status().members();
        FakeNode node = network.node(members.get(cluster.nextInt(members.size())).pod());
        if (node.assigned.isEmpty()) {
            return;
        }
        boolean orphansPod = network.live() <= network.quorum().votes() || cluster.nextBoolean();
        Optional<FakeRevisions.Template> ran = scenario.revisions.assignedTo(node);
        String stored =
                members.stream()
                        .filter(member -> member.pod().equals(node.name))
                        .map(MemberStatus::revision)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(node.assigned);
        note("deletion of " + node.name + (orphansPod ? " without its Pod" : ""));
        network.delete(node.name, orphansPod);
        List<Action> actions = properties.reconcile();
        if (properties.isWanted(node.name)
                && actions.stream().noneMatch(Action.Assign.class::isInstance)) {
            assertThat(scenario.revisions.assignedTo(node))
                    .as("the template of the recreated %s", node.name)
                    .isPresent()
                    .isIn(ran, scenario.revisions.of(stored, node.pool));
        }
    }

    private void newImage(ObjectNode tree) {
        tree.put("image", "time-node:1.%d.0".formatted(++edits));
    }

    private void badImage(ObjectNode tree) {
        newImage(tree);
        images.put(tree.path("image").asText(), FAULTS.get(random.nextInt(FAULTS.size())));
    }

    private void label(ObjectNode tree, String key) {
        pool(tree, random.nextInt(pools(tree).size())).withObject("/labels").put(key, "v" + edits);
    }

    /** Adds or drops a masternode or a pool, or replaces one. It prefers a pool with a dead masternode. */
    private void resize(ObjectNode tree) {
        List<MasternodePool> pools =
                scenario.spec().masternodes().stream()
                        .filter(pool -> pool.tier() != Tier.NONE)
                        .toList();
        int index =
                IntStream.range(0, pools.size())
                        .filter(i ->
                                network.nodes().stream()
                                        .anyMatch(node ->
                                                node.hostBroken
                                                        && node.pool.equals(pools.get(i).name())))
                        .findFirst()
                        .orElseGet(() -> random.nextInt(pools.size()));
        int replicas = pools.get(index).replicas();
        int total = pools.stream().mapToInt(MasternodePool::replicas).sum();
        int kind = random.nextInt(5);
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

    /** Returns to the stable spec, or only to the first image. */
    private void goBack() {
        TimeNetworkSpec stable =
                Objects.requireNonNull(
                        specs.get(Objects.requireNonNull(scenario.status().stable()).revision()));
        if (random.nextBoolean()) {
            apply("the stable spec", stable);
        } else {
            edit("the first image", tree -> tree.put("image", "time-node:1.0.0"));
        }
    }

    private void edit(String what, Consumer<ObjectNode> change) {
        edits++;
        apply(what, Networks.edit(scenario.spec(), change));
    }

    private void apply(String what, TimeNetworkSpec next) {
        String revision = Revision.of(next).id();
        specs.put(revision, next);
        scenario.apply(next, images.getOrDefault(next.image(), Behaviour.GOOD));
        StableRevision stable = Objects.requireNonNull(scenario.status().stable());
        boolean isOnlyTheFirstImage =
                next.image().equals("time-node:1.0.0")
                        && Revision.of(Networks.withImage(next, stable.image()))
                                .id()
                                .equals(stable.revision());
        if (isOnlyTheFirstImage) {
            properties.release(revision);
        }
        note(
                "edit of %s to %s %s %s"
                        .formatted(
                                what,
                                revision,
                                next.image(),
                                next.masternodes().stream()
                                        .map(pool -> pool.name() + "=" + pool.replicas())
                                        .toList()));
    }

    private void failOrRepairHost() {
        FakeNode node = network.node(network.names().get(random.nextInt(network.names().size())));
        if (node.hostBroken || network.live() > network.quorum().votes()) {
            note((node.hostBroken ? "repair of " : "failure of ") + node.name);
            network.breakHost(node.name, !node.hostBroken);
            properties.hostChanged(node);
        }
    }

    private void promote() {
        if (Promotions.hold(scenario.rollout()).isPresent()) {
            properties.promote(scenario.rollout().revision());
            annotate(Promotions.ANNOTATION, Promotions.valueFor(scenario.rollout()));
        }
    }

    /** The annotation is removed at once, as a GitOps tool may do. */
    private void abort() {
        RolloutStatus rollout = scenario.rollout();
        StableRevision stable = Objects.requireNonNull(scenario.status().stable());
        boolean hasEnded =
                rollout.step() == RolloutStep.COMPLETE || rollout.step() == RolloutStep.ROLLED_BACK;
        if (hasEnded
                || rollout.revision().equals(stable.revision())
                || !rollout.revision().equals(Revision.of(scenario.spec()).id())) {
            return;
        }
        annotate("time-coin.io/abort", rollout.revision() + "@" + edits++);
        pass(Duration.ZERO);
        annotations.remove("time-coin.io/abort");
        scenario.annotate(annotations);
        pass(Duration.ZERO);
        assertThat(scenario.rollout().step())
                .as("the step after an abort")
                .isIn(
                        RolloutStep.ROLLING_BACK,
                        RolloutStep.FINAL_GATE_OF_ROLLBACK,
                        RolloutStep.ROLLED_BACK,
                        RolloutStep.FAILED);
    }

    private void annotate(String key, String value) {
        note(key + ": " + value);
        annotations.put(key, value);
        scenario.annotate(annotations);
    }

    /** Plans a good edit from the status alone, as {@code timenet plan} does on a cluster, and compares the restarts. */
    private void planAndEdit() {
        pass(Duration.ZERO);
        boolean isAtRest =
                scenario.rollout().completedAt() != null
                        || Promotions.hold(scenario.rollout()).isPresent();
        if (!isAtRest
                || !isTrue(ConditionType.SCALED)
                || scenario.spec().rollout().paused()
                || network.nodes().stream().anyMatch(node -> node.hostBroken || node.restartWanted)
                || scenario.status().members().stream().anyMatch(member -> !member.ready())) {
            return;
        }
        TimeNetwork known = scenario.resource();
        known.setStatus(scenario.status());
        edit(
                "a planned change",
                tree -> {
                    correct(tree);
                    switch (random.nextInt(3)) {
                        case 0 -> label(tree, "planned");
                        case 1 -> resize(tree);
                        default -> {
                            resize(tree);
                            newImage(tree);
                        }
                    }
                });
        ChangePlan plan =
                Forecast.of(
                        scenario.resource(),
                        StoredObservation.of(known, scenario.resource(), network.now()),
                        scenario.status(),
                        network.now(),
                        false);
        boolean needsConfirmation =
                plan.held().stream().anyMatch(line -> line.contains(ReconcileInput.CONFIRMED_SIZE));
        int planned = edits;
        properties.restarts().clear();

        followTheConditions();

        if (edits == planned && !needsConfirmation) {
            assertThat(properties.restarts().stream().filter(properties::isWanted))
                    .as("the restarts that the plan named")
                    .containsExactlyInAnyOrderElementsOf(
                            plan.restarted().stream().filter(properties::isWanted).toList());
        }
    }

    /** Takes the faults out of the spec, by going back to the stable image. */
    private void correct(ObjectNode tree) {
        pools(tree).forEach(pool -> ((ObjectNode) pool).withObject("/labels").remove(MISTYPED));
        if (images.containsKey(tree.path("image").asText())) {
            tree.put("image", Objects.requireNonNull(scenario.status().stable()).image());
        }
    }

    private void followTheConditions() {
        Instant end = network.now().plus(PATIENCE);
        do {
            assertThat(network.now())
                    .as("every wait has a deadline, or names what to do")
                    .isBefore(end);
            pass(Duration.ofSeconds(4));
        } while (!actOnConditions());
    }

    /** Does what a condition asks of a person. Returns whether the network has reached its spec. */
    private boolean actOnConditions() {
        String advice =
                message(ConditionType.ROLLOUT_COMPLETE)
                        + message(ConditionType.SCALED)
                        + message(ConditionType.READY);
        if (message(ConditionType.DEGRADED).equals(SAVE_THE_CHAIN)) {
            note("a volume keeps the chain");
            scenario.operator.lastCopies = Optional.empty();
        } else if (advice.contains("create it")) {
            note("the ConfigMaps return");
            scenario.operator.pruned.clear();
        } else if (advice.contains("rollout.paused")) {
            edit("paused", tree -> tree.withObject("/rollout").put("paused", false));
        } else if (advice.contains("timenet promote")) {
            promote();
        } else if (advice.contains(ReconcileInput.CONFIRMED_SIZE)) {
            annotate(
                    ReconcileInput.CONFIRMED_SIZE,
                    Integer.toString(
                            scenario.spec().masternodes().stream()
                                    .mapToInt(MasternodePool::replicas)
                                    .sum()));
        } else if (advice.contains("correct or revert it")
                || advice.contains("change the spec")
                || (advice.contains("if the change keeps them down")
                        && images.containsKey(scenario.spec().image()))) {
            repairHosts(properties::isWanted);
            edit(
                    "a correction",
                    tree -> {
                        correct(tree);
                        tree.withObject("/rollout").put("restartAt", "r" + edits);
                    });
        }
        // With three voters, none can leave and none can restart while one is dead.
        boolean hasNoSpareSeat = network.quorum().members() == DeregistrationChecks.MIN_VOTERS;
        if (advice.contains("timenet recover")
                || advice.contains("a chain needs")
                || (hasNoSpareSeat && advice.contains("bring them back"))) {
            repairHosts(_ -> true);
        } else if (advice.contains("bring them back")
                || advice.contains("check its log")
                || advice.contains("a live quorum without it")) {
            repairHosts(properties::isWanted);
        }
        return isTrue(ConditionType.ROLLOUT_COMPLETE) && isTrue(ConditionType.SCALED);
    }

    private void repairHosts(Predicate<String> which) {
        for (String name :
                network.names().stream().filter(network::isBroken).filter(which).toList()) {
            note("repair of " + name);
            network.breakHost(name, false);
            properties.hostChanged(network.node(name));
        }
    }

    /** Reconciles at least once. */
    private void pass(Duration time) {
        Instant end = network.now().plus(time);
        do {
            properties.reconcile();
            network.advance(TICK);
        } while (network.now().isBefore(end));
    }

    private boolean isTrue(ConditionType type) {
        return type.isTrueIn(scenario.status());
    }

    private String message(ConditionType type) {
        return type.findIn(scenario.status()).map(Condition::getMessage).orElse("");
    }

    private void note(String step) {
        log.add("  %s%n      at %s".formatted(step, describe()));
    }

    private String describe() {
        return "%s; %s; %s"
                .formatted(
                        message(ConditionType.ROLLOUT_COMPLETE),
                        message(ConditionType.SCALED),
                        network.nodes().stream()
                                .map(node -> node.name + "=" + node.assigned)
                                .toList());
    }

    private static ArrayNode pools(ObjectNode tree) {
        return tree.withArray("/masternodes");
    }

    private static ObjectNode pool(ObjectNode tree, int index) {
        return (ObjectNode) pools(tree).get(index);
    }
}
