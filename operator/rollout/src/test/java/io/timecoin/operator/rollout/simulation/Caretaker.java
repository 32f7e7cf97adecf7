package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.reconcile.DeregistrationChecks;
import io.timecoin.operator.rollout.reconcile.ProvenVoters;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Does only what the conditions ask of a person, which must be enough for a network to reach its spec. */
final class Caretaker {
    private static final Duration PATIENCE = Duration.ofHours(2);

    /** Each masternode that joins, leaves or is gated may take a few blocks. */
    private static final int BLOCKS_PER_MASTERNODE = 8;

    private final World world;
    private final Scenario scenario;
    private final Owner owner;
    private final Mishaps mishaps;

    Caretaker(World world, Owner owner, Mishaps mishaps) {
        this.world = world;
        this.owner = owner;
        this.mishaps = mishaps;
        scenario = world.scenario;
    }

    void followTheConditions() {
        followUntil(() -> world.hasStableFault() || actOnConditions());
    }

    /** Goes on although the stable revision has a fault, which the owner has just taken out of the spec. */
    void followTheCure() {
        followUntil(this::actOnConditions);
    }

    private void followUntil(BooleanSupplier isDone) {
        Duration blocks =
                world.network.interval().multipliedBy((long) BLOCKS_PER_MASTERNODE * world.network.names().size());
        world.reconcile();
        assertThat(world.passUntil(PATIENCE.plus(blocks), isDone))
                .withFailMessage("every wait has a deadline, or names what to do")
                .isTrue();
    }

    /** Returns whether the network has reached its spec. */
    private boolean actOnConditions() {

        if (!world.leaders.areUpToDate()) {
            return false;
        }
        String advice =
                world.message(ConditionType.ROLLOUT_COMPLETE)
                        + world.message(ConditionType.SCALED)
                        + world.message(ConditionType.READY);
        boolean isBad = !world.ledger.faultsOf(scenario.revision()).isEmpty();
        if (world.message(ConditionType.DEGRADED).equals(Mishaps.SAVE_THE_CHAIN)) {
            mishaps.saveTheChain();
        } else if (advice.contains("create it")) {
            world.note("the ConfigMaps return");
            scenario.operator.pruned.clear();
        } else if (advice.contains("rollout.paused")) {
            owner.pause(false);
        } else if (advice.contains("timenet promote")) {
            owner.promote();
        } else if (advice.contains(ReconcileInput.CONFIRMED_SIZE)) {
            owner.confirmSize();
        } else if (advice.contains("correct or revert it")
                || advice.contains("change the spec")
                || ((advice.contains("if the change keeps them down") || advice.contains(ProvenVoters.ADVICE))
                        && isBad)) {
            mishaps.repair(world.ledger::isWanted);
            owner.edit(
                    "a correction",
                    tree -> {
                        owner.correct(tree);
                        owner.restartAt(tree);
                    });
        }
        // With three voters, none can leave and none can restart while one is dead.
        boolean hasNoSpareSeat = world.network.quorum().members() == DeregistrationChecks.MIN_VOTERS;
        if (advice.contains("docs/disaster-recovery.md")
                || advice.contains("a chain needs")
                || (hasNoSpareSeat && advice.contains("bring them back"))) {
            mishaps.repair(_ -> true);
        } else if (advice.contains("bring them back")
                || advice.contains("check its log")
                || advice.contains("a live quorum without it")) {
            mishaps.repair(world.ledger::isWanted);
        }
        return world.isTrue(ConditionType.ROLLOUT_COMPLETE) && world.isTrue(ConditionType.SCALED);
    }
}
