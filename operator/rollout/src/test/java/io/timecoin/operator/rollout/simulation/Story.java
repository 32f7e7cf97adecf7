package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import io.timecoin.operator.rollout.forecast.Forecast;
import io.timecoin.operator.rollout.forecast.StoredObservation;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The life of a network, generated from a seed. In each episode its {@link Owner} changes it, and then intervenes while
 * {@link Mishaps} happen. {@link Perils} come in between. The {@link RolloutProperties} hold throughout, and in the end
 * a {@link Caretaker} gets the network to its spec.
 */
final class Story {
    private static final int EPISODES = 3;
    private static final int LARGE_EVERY = 40;

    private final Dice dice;
    private final World world;
    private final Scenario scenario;
    private final FakeNetwork network;
    private final Owner owner;
    private final Mishaps mishaps;
    private final Caretaker caretaker;

    /** Whether nothing happens but what the owner does, so that no slot may be missed. */
    private final boolean isCalm;

    /** Their dice are their own, so that a seed tells the same story without them. */
    private final Optional<Perils> perils;

    private final Optional<Aftermath> aftermath;
    private final Optional<Customers> customers;

    private Story(long seed, boolean hasPerils) {
        dice = new Dice(seed);
        Dice ofPerils = new Dice(~seed);
        Dice ofWorld = dice.split();
        boolean isLarge = seed % LARGE_EVERY == LARGE_EVERY - 1;
        TimeNetworkSpec spec = isLarge ? GeneratedSpec.large(dice) : GeneratedSpec.small(dice);
        world = new World(ofWorld, hasPerils && ofPerils.oneIn(2) ? spec : ObservedRollout.early(spec, false));
        scenario = world.scenario;
        network = world.network;
        owner = new Owner(dice.split(), world);
        mishaps = new Mishaps(dice.split(), world);
        caretaker = new Caretaker(world, owner, mishaps);
        isCalm = dice.oneIn(5);
        perils = hasPerils && !isLarge ? Optional.of(new Perils(ofPerils, world, owner, caretaker)) : Optional.empty();
        customers =
                perils.map(known -> new Customers(new Dice(Long.reverse(seed) + 1), world, owner, known, caretaker));
        aftermath = perils.map(known -> new Aftermath(new Dice(seed ^ Long.MIN_VALUE), world, owner, known));
    }

    /** Runs the story of a seed, and returns its transcript. A violated property has that in its message. */
    static String run(long seed) {
        return run(new Story(seed, true), seed);
    }

    /** Runs it without {@link Perils} and requested blocks. */
    static String runPlain(long seed) {
        return run(new Story(seed, false), seed);
    }

    private static String run(Story story, long seed) {
        try {
            story.tell();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "%s%nin the story of seed %d:%n%s".formatted(e.getMessage(), seed, story.world.transcript()), e);
        }
        return story.world.transcript();
    }

    private void tell() {
        customers.ifPresent(Customers::prepare);
        perils.ifPresent(Perils::prepare);
        perils.ifPresent(Perils::episode);
        if (dice.oneIn(4) && !world.hasStableFault()) {
            owner.edit("an earlier upgrade", owner::newImage);
            caretaker.followTheConditions();
        }
        for (int i = 0; i < EPISODES && !world.hasStableFault(); i++) {
            episode();
        }
        caretaker.followTheConditions();
        customers.ifPresent(Customers::episode);
        aftermath.ifPresent(Aftermath::episode);
    }

    private void episode() {
        if (dice.oneIn(8)) {
            planAndEdit();
            return;
        }
        if (!isCalm && dice.oneIn(3)) {
            mishaps.takeSomeDown();
            world.pass(dice.seconds(0, 2, 2, 8, 15));
        }
        owner.change();
        for (int left = dice.below(4); left > 0 && !world.hasStableFault(); left--) {
            letItRun();
            perils.filter(_ -> !isCalm).ifPresent(Perils::interrupt);
            switch (dice.below(isCalm ? 3 : 6)) {
                case 0, 1 -> owner.intervene();
                case 2 -> owner.change();
                default -> mishaps.any();
            }
        }
        switch (dice.below(4)) {
            case 0 -> caretaker.followTheConditions();
            case 1 -> letItRun();
            default -> world.passUntil(longWait(), this::isAtRest);
        }
    }

    /** Stops at any moment, but most often while a masternode restarts. */
    private void letItRun() {
        if (dice.oneIn(3)) {
            world.pass(Duration.ofSeconds(dice.below(dice.pick(4, 14, 50))));
            return;
        }
        for (int waves = dice.pick(1, 1, 2, 3); waves > 0; waves--) {
            Instant since = network.now();
            world.passUntil(
                    longWait(),
                    () -> isAtRest() || network.nodes().stream().anyMatch(node -> !node.startedAt.isBefore(since)));
        }
        world.pass(dice.seconds(0, 0, 2, 8));
    }

    /** Long enough for a deadline and the blocks of a gate. */
    private Duration longWait() {
        return world.deadline().plus(network.interval().multipliedBy(3)).plusMinutes(2);
    }

    private boolean isAtRest() {
        return world.leaders.areUpToDate()
                && (scenario.rollout().completedAt() != null || Promotions.hold(scenario.rollout()).isPresent());
    }

    /**
     * Plans a good edit from the status alone, as {@code timenet plan} does on a cluster, and compares the restarts.
     */
    private void planAndEdit() {
        world.reconcile();
        if (!isAtRest()
                || !world.isTrue(ConditionType.SCALED)
                || scenario.spec().rollout().paused()
                || network.nodes().stream().anyMatch(node -> node.hostBroken || node.isAiling || node.restartWanted)
                || scenario.status().members().stream().anyMatch(member -> !member.ready())) {
            return;
        }
        TimeNetwork known = scenario.resource();
        known.setStatus(scenario.status());
        owner.edit(
                "a planned change",
                tree -> {
                    owner.correct(tree);
                    switch (dice.below(3)) {
                        case 0 -> owner.label(tree, "planned");
                        case 1 -> owner.resize(tree);
                        default -> {
                            owner.resize(tree);
                            owner.newImage(tree);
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
        boolean needsConfirmation = plan.held().stream().anyMatch(line -> line.contains(ReconcileInput.CONFIRMED_SIZE));
        int planned = owner.edits();
        world.properties.changed().clear();

        caretaker.followTheConditions();

        if (owner.edits() == planned && !needsConfirmation) {
            assertThat(world.properties.changed().stream().filter(world.ledger::isWanted))
                    .as("the restarts that the plan named")
                    .containsExactlyInAnyOrderElementsOf(
                            plan.restarted().stream().filter(world.ledger::isWanted).toList());
        }
    }
}
