package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.simulation.FakeRevisions.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks what holds for every reconcile, whatever happens. The rules judge by the spec and the true state of the fake
 * network, also in their exemptions. What the operator reports is only ever the claim that they check.
 */
final class RolloutProperties {
    final Ledger ledger;
    final RestartRules restartRules;
    private final SpreadRules spreadRules;
    private final OutcomeRules outcomeRules;
    private final WorkingQuorum workingQuorum;
    private final Scenario scenario;
    private final FakeNetwork network;
    private final List<String> changed = new ArrayList<>();
    private String wanted;

    /** Whether nothing has happened so far that may cost a slot. */
    private boolean isUnharmed = true;

    RolloutProperties(Scenario scenario) {
        this.scenario = scenario;
        network = scenario.network;
        ledger = new Ledger(scenario);
        restartRules = new RestartRules(scenario, ledger);
        spreadRules = new SpreadRules(scenario, ledger);
        outcomeRules = new OutcomeRules(scenario, ledger);
        workingQuorum = new WorkingQuorum(network);
        wanted = wanted();
    }

    /** The masternodes that were assigned another template, in order. */
    List<String> changed() {
        return changed;
    }

    /** Notes that something other than the operator has taken a masternode down. */
    void harmed() {
        isUnharmed = false;
    }

    /** Checks the network after time has passed. */
    void watch() {
        spreadRules.watch();
        workingQuorum.check(spreadRules.demandsSignatures());
        isUnharmed &=
                !scenario.operator.halts.isAllAtOnce() && ledger.voters().stream().noneMatch(this::hasHiddenFault);
        if (isUnharmed) {
            assertThat(network.missedSlots()).as("the missed slots without any outage").isZero();
        }
    }

    private boolean hasHiddenFault(FakeNode node) {
        return !node.proposes
                || node.signsOnce
                || (node.behaviour == Behaviour.NEVER_SIGNS && !spreadRules.demandsSignatures());
    }

    /** Checks a decision that has been stored. */
    void stored(FakeOperator.Read read, Decision decision) {
        boolean isNewRollout = !wanted().equals(wanted);
        wanted = wanted();
        ledger.decided();
        outcomeRules.look(isNewRollout);
        decision.events()
                .forEach(event -> {
                    outcomeRules.check(event);
                    restartRules.check(event);
                });
        boolean isRolledBack =
                scenario.rollout().step() == RolloutStep.ROLLED_BACK
                        && !Objects.equals(
                                scenario.rollout().completedAt(),
                                Optional.ofNullable(read.status().rollout())
                                        .map(RolloutStatus::completedAt)
                                        .orElse(null));
        if (isRolledBack) {
            outcomeRules.rolledBack();
        }
        if (isNewRollout || isRolledBack) {
            spreadRules.forgetPlainRestarts();
        }
        outcomeRules.checkWaits();
    }

    private String wanted() {
        return scenario.revision() + network.restartRequest();
    }

    /** Has the operator carry a stored decision out, and checks its actions. */
    void act(FakeOperator.Read read, Decision decision) {
        List<Restart> restarts =
                decision.actions().stream()
                        .filter(Action.Assign.class::isInstance)
                        .map(action -> restart(read, (Action.Assign) action))
                        .toList();
        spreadRules.check(restarts);
        RequestRules.check(scenario, ledger, decision.actions());
        restarts.forEach(workingQuorum::restarting);
        if (decision.actions().stream()
                .anyMatch(action ->
                        action instanceof Action.Assign
                                || action instanceof Action.Register
                                || action instanceof Action.Deregister)) {
            workingQuorum.acting(!restarts.isEmpty() && scenario.operator.halts.allowAnyChange());
        }
        outcomeRules.restarting(restarts);
        for (Restart restart : restarts) {
            restartRules.check(restart);
            ledger.restarted(restart.name());
            if (restart.from().filter(from -> !from.equals(restart.to())).isPresent()) {
                changed.add(restart.name());
            }
        }
        scenario.operator.act(read, decision);
        restartRules.checkResult(decision.actions());
        assertThat(scenario.operator.violations()).isEmpty();
    }

    private Restart restart(FakeOperator.Read read, Action.Assign assign) {
        FakeNode node = network.node(assign.masternode());
        Optional<Template> next = scenario.revisions.of(assign.revision(), node.pool);
        assertThat(next).as("the template that %s assigns", assign).isPresent();
        boolean wasLive =
                read.observed().masternodes().stream()
                        .filter(one -> one.name().equals(node.name))
                        .anyMatch(Masternode::ready);
        return new Restart(assign, node, scenario.revisions.assignedTo(node), next.orElseThrow(), wasLive);
    }
}
