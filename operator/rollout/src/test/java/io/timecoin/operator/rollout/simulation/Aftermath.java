package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.network.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The last episode of a {@link Story}, on a network that has reached its spec: a fault after a rollout has completed,
 * an owner who flees it, a lost volume or quorum, and what extra blocks must prove. Each ends with what must be true of
 * the nodes themselves.
 */
final class Aftermath {
    private final Dice dice;
    private final World world;
    private final Scenario scenario;
    private final FakeNetwork network;
    private final Owner owner;
    private final Perils perils;

    Aftermath(Dice dice, World world, Owner owner, Perils perils) {
        this.dice = dice;
        this.world = world;
        this.owner = owner;
        this.perils = perils;
        scenario = world.scenario;
        network = world.network;
    }

    void episode() {
        world.reconcile();
        if (world.hasStableFault()
                || !perils.isHealthy()
                || !world.isIdle()
                || network.quorum().faultTolerance() == 0
                || network.nodes().stream().anyMatch(node -> node.behaviour != Behaviour.GOOD)) {
            return;
        }
        // Only the history tells the operator that an image has run before.
        boolean hasHistory = scenario.spec().rollout().historyLimit() > 2;
        owner.edit(
                "the default rollout",
                tree ->
                        tree.withObject("/rollout")
                                .put("strategy", "Parallel")
                                .put("onFailure", "Rollback")
                                .put("historyLimit", 10)
                                .put("progressDeadline", "10m")
                                .withObject("/gates/blocks")
                                .put("when", "Auto")
                                .put("signedByUpgraded", true)
                                .put("early", true));

        switch (network.hasExtraBlocks() && !dice.oneIn(3) ? 4 + dice.below(3) : dice.below(4)) {
            case 0 -> failOnProbation();
            case 1 -> {
                if (hasHistory) {
                    fleeACompletedRelease();
                }
            }
            case 2 -> loseAVolume();
            case 3 -> editDuringAnOutage();
            case 4 -> spoilMidway();
            case 5 -> neverLead();
            default -> upgradeWithoutASlot();
        }
    }

    private void failOnProbation() {
        String release = completeAnUpgrade();
        world.pass(dice.seconds(5, 60, 180));
        Behaviour fault =
                dice.pick(List.of(Behaviour.CRASHES, Behaviour.HANGS, Behaviour.NEVER_APPROVES, Behaviour.NEVER_SIGNS));
        strike(world.ledger.voters(), release, fault);

        world.passUntil(network.interval().plusMinutes(10), () -> votersOn(release).isEmpty());
        assertThat(votersOn(release)).as("the voters on a release that has failed on probation").isEmpty();
    }

    private void fleeACompletedRelease() {
        String earlier = scenario.spec().image();
        String release = completeAnUpgrade();
        owner.edit("no probation", tree -> tree.withObject("/rollout").put("probation", "0s"));
        world.ledger.endProbation();
        world.reconcile();
        owner.edit("the earlier image", tree -> tree.put("image", earlier));
        perils.untilAtRestOr(() -> votersOn(release).size() < world.ledger.voters().size());
        strike(votersOn(release), release, Behaviour.CRASHES);

        perils.untilAtRest();
        assertThat(votersOn(release)).as("the voters on the release that the owner has fled").isEmpty();
    }

    private void loseAVolume() {
        untilFirstWave();
        world.pass(dice.seconds(2, 10, 30));
        FakeNode node = dice.pick(world.ledger.voters());
        if (world.ledger.voters().stream().allMatch(world.ledger::isLive)) {
            world.note(node.name + " loses its volume");
            world.properties.harmed();
            network.loseDisk(node.name);
        }
        untilComplete();
    }

    private void editDuringAnOutage() {
        List<FakeNode> away = dice.some(network.quorum().faultTolerance() + 1, world.ledger.voters());
        world.note("an outage of " + away.size());
        world.properties.harmed();
        away.forEach(node -> network.breakHost(node.name, true));
        owner.edit("a new image", owner::newImage);
        world.pass(Duration.ofSeconds(150));

        assertThat(votersOn(scenario.revision())).as("the voters that get a change during a short outage").isEmpty();
    }

    /** {@link WorkingQuorum} checks that neither the waves nor the rollback silence too many. */
    private void spoilMidway() {
        untilFirstWave();
        world.note("what the nodes read at their start makes them sign nothing");
        network.spoilStarts(
                network.nodes().stream().map(node -> node.pool).collect(Collectors.toSet()), Behaviour.NEVER_SIGNS);
        perils.untilAtRest();
    }

    private void neverLead() {
        owner.edit("a bad image", tree -> owner.badImage(tree, Fault.NEVER_PROPOSES));
        perils.untilAtRestOr(() -> world.ledger.voters().stream().noneMatch(node -> node.proposes));
        assertThat(world.ledger.voters()).as("the voters that can lead").anyMatch(node -> node.proposes);
    }

    private void upgradeWithoutASlot() {
        owner.edit("no hold", tree -> tree.withObject("/rollout").put("promotion", "Automatic").put("soak", "0s"));
        Instant start = network.now();
        completeAnUpgrade();
        assertThat(Duration.between(start, network.now()))
                .as("the virtual time of an upgrade with extra blocks")
                .isLessThan(Duration.ofSeconds(45L * network.nodes().size()));
    }

    private void untilFirstWave() {
        owner.edit("a new image", owner::newImage);
        perils.untilAtRestOr(() -> !votersOn(scenario.revision()).isEmpty());
    }

    private String completeAnUpgrade() {
        owner.edit("a new image", owner::newImage);
        untilComplete();
        return scenario.revision();
    }

    private void untilComplete() {
        for (int i = 0;
                i < network.nodes().size()
                        && !(world.leaders.areUpToDate() && scenario.rollout().completedAt() != null);
                i++) {
            perils.untilAtRest();
        }
        assertThat(scenario.rollout().step()).as("the end of a good upgrade").isEqualTo(RolloutStep.COMPLETE);
    }

    private void strike(List<FakeNode> nodes, String release, Behaviour fault) {
        world.note("%s turns %s".formatted(release, fault));
        world.properties.harmed();
        nodes.forEach(node -> node.lateFault = Optional.of(fault));
        nodes.forEach(node -> node.behaviour = fault);
        network.failAfter(Revision.of(release, scenario.spec().image()), Duration.ZERO, fault);
    }

    private List<FakeNode> votersOn(String revision) {
        return world.ledger.voters().stream().filter(node -> node.assigned.equals(revision)).toList();
    }
}
