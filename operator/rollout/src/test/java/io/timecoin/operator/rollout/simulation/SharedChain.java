package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A chain with two owners, each with an operator of its own and the default settings. The {@link WorkingQuorum} holds
 * throughout.
 */
final class SharedChain {
    private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");
    private static final Duration LONGEST_RUN = Duration.ofHours(4);
    private static final Duration BUSY = Duration.ofSeconds(30);

    /** An operator sees another owner's restart as soon as that voter has stopped, which may wait for its own turn. */
    private static final Duration BLIND = Duration.ofSeconds(10);

    private final FakeNetwork network;
    private final WorkingQuorum workingQuorum;
    private final List<FakeOperator> operators = new ArrayList<>();
    private final List<TimeNetworkSpec> specs = new ArrayList<>();
    private final List<Instant> restartedAt = new ArrayList<>(List.of(Instant.EPOCH, Instant.EPOCH));
    private Instant busyAt = START;
    private Duration latestBlock = Duration.ZERO;

    /** Starts the voters of both owners. */
    SharedChain(int first, int second, String interval) {
        specs.addAll(List.of(ObservedRollout.voters(first, interval), ObservedRollout.voters(second, interval)));
        network = new FakeNetwork(START, specs.getFirst().chain().blockInterval().duration());
        workingQuorum = new WorkingQuorum(network);
        for (int owner = 0; owner < specs.size(); owner++) {
            for (int i = 0; i < specs.get(owner).masternodes().getFirst().replicas(); i++) {
                network.add(owner + "/gold-" + i, "gold", Tier.GOLD, Optional.empty());
            }
            network.define(Revision.of(specs.get(owner)), Behaviour.GOOD);
            operators.add(new FakeOperator(network, owner + "/"));
        }
        network.askBeforeStopping();
        network.nodes().forEach(node -> node.isPod = true);
        until(() -> operators.stream().allMatch(one -> one.status().stable() != null));
    }

    /** Tells the story of a seed: both owners upgrade, each to a good or a bad image, and only the bad ones return. */
    static void generate(long seed) {
        Dice dice = new Dice(seed);
        int first = 1 + dice.below(5);
        int second = Math.max(4 - first, 1 + dice.below(5));
        String interval = dice.pick("2s", "90s", "10m", "10m");
        List<Behaviour> kinds =
                List.of(
                        Behaviour.GOOD,
                        Behaviour.NEVER_SIGNS,
                        Behaviour.NEVER_SIGNS,
                        Behaviour.NEVER_SIGNS,
                        Behaviour.CRASHES,
                        Behaviour.HANGS);
        List<Behaviour> images = List.of(dice.pick(kinds), dice.pick(kinds));
        Duration apart = dice.seconds(0, 0, 20, 60, 300);
        try {
            SharedChain chain = new SharedChain(first, second, interval).run(Duration.ofSeconds(dice.below(600)));
            chain.upgrade(0, images.getFirst()).run(apart).upgrade(1, images.getLast());
            assertThat(chain.toEnd())
                    .isEqualTo(
                            images.stream()
                                    .map(image ->
                                            image == Behaviour.GOOD ? RolloutStep.COMPLETE : RolloutStep.ROLLED_BACK)
                                    .toList());
        } catch (AssertionError e) {
            throw new AssertionError(
                    "%s%nin the story of seed %d: owners of %d and %d voters, %s blocks, %s, %s apart"
                            .formatted(e.getMessage(), seed, first, second, interval, images, apart),
                    e);
        }
    }

    SharedChain upgrade(int owner, Behaviour behaviour) {
        specs.set(owner, Networks.withImage(specs.get(owner), "time-node:1.1." + owner));
        network.define(Revision.of(specs.get(owner)), behaviour);
        busyAt = network.now();
        return this;
    }

    SharedChain run(Duration time) {
        Instant end = network.now().plus(time);
        return until(() -> !network.now().isBefore(end));
    }

    /** Runs until both rollouts have ended, and returns how. */
    List<RolloutStep> toEnd() {
        step();
        until(() -> rollouts().allMatch(rollout -> rollout.completedAt() != null));

        return rollouts().map(RolloutStatus::step).toList();
    }

    /** The longest time for which a block was overdue. */
    Duration latestBlock() {
        return latestBlock;
    }

    private Stream<RolloutStatus> rollouts() {
        return operators.stream().flatMap(one -> Stream.ofNullable(one.status().rollout()));
    }

    private SharedChain until(BooleanSupplier condition) {
        Instant last = network.now().plus(LONGEST_RUN);
        while (!condition.getAsBoolean()) {
            assertThat(network.now())
                    .as(() -> rollouts().map(RolloutStatus::waitingFor).toList().toString())
                    .isBefore(last);
            step();
        }
        return this;
    }

    private void step() {
        for (int owner = 0; owner < operators.size(); owner++) {
            Decision decision = operators.get(owner).step(Networks.resource(specs.get(owner)));
            busyAt = decision.isQuiet() ? busyAt : network.now();
            if (decision.actions().stream().anyMatch(Action.Assign.class::isInstance)) {
                restartedAt.set(owner, network.now());
                // One voter each is the least that they can restart.
                boolean isBlind = network.now().isBefore(restartedAt.get(1 - owner).plus(BLIND));
                workingQuorum.acting(isBlind && network.quorum().faultTolerance() < 2);
            }
        }
        network.advance(Duration.ofSeconds(network.now().isBefore(busyAt.plus(BUSY)) ? 2 : 20));
        workingQuorum.check(true);
        latestBlock = Collections.max(List.of(latestBlock, Duration.between(network.nextSlot(), network.now())));
    }
}
