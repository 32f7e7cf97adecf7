package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.CheckJobStatus;
import io.timecoin.operator.rollout.network.CheckJobResult;
import java.util.List;
import java.util.Optional;

/**
 * The users of a {@link Story}'s network. In some stories they pay all the time, or have a check of their own, and the
 * owner tries a release that only they can tell from a good one. It must reach no more voters than the quorum can lose.
 */
final class Customers {
    private static final Fault IGNORES_PAYMENTS = Fault.OF_USERS.get(0);
    private static final Fault REFUSES_CLIENTS = Fault.OF_USERS.get(1);
    private static final Fault FAILS_CHECK = Fault.OF_USERS.get(2);

    private final Dice dice;
    private final World world;
    private final Owner owner;
    private final Perils perils;
    private final Caretaker caretaker;

    Customers(Dice dice, World world, Owner owner, Perils perils, Caretaker caretaker) {
        this.dice = dice;
        this.world = world;
        this.owner = owner;
        this.perils = perils;
        this.caretaker = caretaker;
    }

    /** May let payments flow for the rest of the story, which must change none of its outcomes. */
    void prepare() {
        if (dice.oneIn(3)) {
            pay();
        }
    }

    /** Runs an episode, if the network is healthy and at rest. */
    void episode() {
        world.reconcile();
        if (dice.oneIn(2)
                || world.hasStableFault()
                || !perils.isHealthy()
                || !world.isIdle()
                || world.network.quorum().faultTolerance() == 0
                || world.network.nodes().stream().anyMatch(node -> node.behaviour != Behaviour.GOOD)) {
            return;
        }
        Fault fault = dice.pick(List.of(IGNORES_PAYMENTS, IGNORES_PAYMENTS, REFUSES_CLIENTS, FAILS_CHECK));
        if (fault.equals(IGNORES_PAYMENTS)) {
            pay();
        }
        world.scenario.operator.userChecks.job = Optional.of(this::check);
        owner.edit(
                "a release that fails its users",
                tree -> {
                    tree.withObject("/rollout")
                            .put("strategy", "Parallel")
                            .put("onFailure", "Rollback")
                            .put("progressDeadline", "10m");
                    if (fault.equals(FAILS_CHECK)) {
                        // The check comes after all canaries, however many they are.
                        tree.withObject("/rollout").put("canary", 1).withObject("/gates/job").put("cronJob", "smoke");
                    }
                    owner.badImage(tree, fault);
                });
        perils.untilAtRestOr(this::hasSpread);
        assertThat(hasSpread())
                .withFailMessage("%s has reached more voters than the quorum can lose", fault.name())
                .isFalse();
        caretaker.followTheConditions();
    }

    private void pay() {
        world.note("customers pay every second");
        world.network.payments.areSent = true;
    }

    private boolean hasSpread() {
        return world.ledger.voters().stream().filter(world.ledger::runsChange).count()
                > world.network.quorum().faultTolerance();
    }

    private CheckJobResult check(CheckJobStatus run) {
        boolean isBad =
                world.scenario
                        .revisions
                        .assignedTo(world.network.node(run.masternode()))
                        .flatMap(Fault::of)
                        .equals(Optional.of(FAILS_CHECK));
        return new CheckJobResult.Exited(isBad ? 1 : 0, "the shop has tried to pay");
    }
}
