package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.BlockGateSpec;
import io.timecoin.crds.v1alpha1.spec.BlockGateTiming;
import io.timecoin.crds.v1alpha1.spec.FailureAction;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.rollout.reconcile.RolloutEvent;
import io.timecoin.operator.rollout.simulation.FakeRevisions.Template;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks how rollouts end: a good change is not failed, a bad one does not complete, and one that stops the blocks
 * fails soon.
 */
final class OutcomeRules {
    /** Two minutes, and the time to the next look. */
    private static final Duration LONGEST_STANDSTILL = Duration.ofMinutes(2).plus(Halts.ABSENCE);

    /** The wave of a voter that stays down ends first. Its gates need up to this long, beyond their blocks. */
    private static final Duration GATES = Duration.ofMinutes(1);

    private final Scenario scenario;
    private final FakeNetwork network;
    private final Ledger ledger;
    private final Halts halts;
    private final Downtime downtime;

    /**
     * Masternodes that were rebuilding when the change reached them. A rollback cannot tell that it was not their cure.
     */
    private final Set<String> changedInRebuild = new HashSet<>();

    private boolean isAtRest = true;
    private boolean hasFailed;
    private boolean hasRestartedAny;
    private boolean wereBlocksOnTime;
    private String requestAtFailure = "";
    private Instant lookedAt;
    private Instant unblockedAt;

    /** Since when blocks could have come, and the operator could have acted. */
    private Instant watchedSince;

    OutcomeRules(Scenario scenario, Ledger ledger) {
        this.scenario = scenario;
        this.ledger = ledger;
        network = scenario.network;
        halts = scenario.operator.halts;
        downtime = new Downtime(scenario, ledger);
        lookedAt = network.now();
        watchedSince = lookedAt;
        unblockedAt = lookedAt;
    }

    /**
     * Notes a stored decision, before its events are judged.
     *
     * @param isNewRollout whether it is the first since the spec's revision or the restart requests changed
     */
    void look(boolean isNewRollout) {
        Instant now = network.now();
        downtime.look(isAtRest);
        if (isNewRollout) {
            if (isAtRest) {
                downtime.reset();
                changedInRebuild.clear();
            }
            isAtRest = false;
            hasFailed = false;
            unblockedAt = now;
            hasRestartedAny = false;
            wereBlocksOnTime = true;
        }
        if (!hasRestartedAny && now.isAfter(network.nextSlot().plusSeconds(1))) {
            wereBlocksOnTime = false;
        }
        if (network.live() == 0 || scenario.isSuspended() || now.isAfter(lookedAt.plus(Halts.ABSENCE))) {
            watchedSince = now;
        }
        lookedAt = now;
    }

    void restarting(List<Restart> restarts) {
        downtime.restarting(restarts);
        restarts.stream()
                .filter(one -> one.node().mustRebuild() && downtime.isExcused(one.node()))
                .forEach(one -> changedInRebuild.add(one.name()));
        hasRestartedAny |= restarts.stream().anyMatch(one -> !ledger.isStable(one.to(), one.node().pool));
    }

    void check(RolloutEvent event) {
        switch (event.reason()) {
            case ROLLOUT_FAILED -> {
                if (event.message().contains("failed on probation")) {
                    onlyAFaultEndsAProbation(event);
                    ledger.reopened();
                    downtime.reopened();
                    isAtRest = false;
                } else if (!isBad()) {
                    onlyRealTroubleFailsAGoodRevision(event);
                }
                noLostHostIsBlamed(event.message());
                hasFailed = true;
                requestAtFailure = network.restartRequest();
            }
            case ROLLBACK_FAILED -> {
                // A pool that the stable revision lacks keeps its fault.
                if (network.nodes().stream().allMatch(node -> faultOf(node).isEmpty() && node.lateFault.isEmpty())) {
                    onlyRealTroubleFailsAGoodRevision(event);
                }
                noLostHostIsBlamed(event.message());
            }
            case ROLLOUT_PAUSED -> aBadChangeIsRolledBackIfTheSpecSaysSo();
            case ROLLOUT_COMPLETE -> {
                aCompleteRevisionWorksOnEveryVoter();
                ledger.completed();
                isAtRest = true;
            }
            default -> {}
        }
    }

    private boolean isBad() {
        return !ledger.faultsOf(scenario.revision()).isEmpty()
                || isMistyped()
                || network.nodes().stream().anyMatch(node -> node.spoiled.isPresent() || node.lateFault.isPresent());
    }

    private boolean isMistyped() {
        return scenario.spec().masternodes().stream().anyMatch(pool -> pool.labels().containsKey(Fault.MISTYPED));
    }

    private Optional<Fault> faultOf(FakeNode node) {
        return node.spoiled.map(Fault::of).or(() -> scenario.revisions.assignedTo(node).flatMap(Fault::of));
    }

    private void onlyRealTroubleFailsAGoodRevision(RolloutEvent failure) {
        assertThat(downtime.justifiesAFailure())
                .withFailMessage("a good revision fails after %s: %s", downtime, failure.message())
                .isTrue();
    }

    private void onlyAFaultEndsAProbation(RolloutEvent failure) {
        assertThat(network.nodes())
                .withFailMessage("a probation fails without a fault: %s", failure.message())
                .anyMatch(node ->
                        node.behaviour != Behaviour.GOOD || node.hasCrashed || node.restarts > 2 || !node.proposes);
    }

    private void noLostHostIsBlamed(String failure) {
        for (FakeNode node : network.nodes()) {
            if (node.hostBroken && downtime.isExcused(node)) {
                assertThat(failure).as("a failure while a host is lost").doesNotContain("version: " + node.name + " ");
            }
        }
    }

    /** After a refused setting, what an earlier edit has upgraded stays. */
    private void aBadChangeIsRolledBackIfTheSpecSaysSo() {
        if (hasRestartedAny && isBad() && !isMistyped()) {
            assertThat(scenario.spec().rollout().onFailure())
                    .as("onFailure, as a bad change is left in place")
                    .isEqualTo(FailureAction.PAUSE);
        }
    }

    private void aCompleteRevisionWorksOnEveryVoter() {

        for (FakeNode node : ledger.voters()) {
            if (ledger.isWanted(node.name) && !node.assigned.isEmpty()) {
                assertThat(scenario.revisions.assignedTo(node))
                        .as("%s as the rollout completes", node.name)
                        .isEqualTo(scenario.revisions.of(scenario.revision(), node.pool));
                assertThat(faultOf(node).filter(this::isVisible))
                        .as("the fault of %s as the rollout completes", node.name)
                        .isEmpty();
            }
        }
    }

    /**
     * One block may be all that the gates ask for, and voters that all abstain may have been restored from a backup.
     */
    private boolean isVisible(Fault fault) {
        if (fault.equals(Fault.NEVER_SIGNS)) {
            return scenario.spec().rollout().gates().blocks().signedByUpgraded();
        }
        return !fault.equals(Fault.SIGNS_ONCE) && !(fault.equals(Fault.ABSTAINS) && halts.isAllAtOnce());
    }

    /** Checks the claim that the network is rolled back. */
    void rolledBack() {
        for (FakeNode node : ledger.voters()) {
            // One that leaves, or whose pool is newer than the stable revision, has nothing to
            // return to.
            Optional<Template> stable = ledger.stableTemplate(node.pool);
            if (ledger.isWanted(node.name) && stable.isPresent() && !node.assigned.isEmpty()) {
                assertThat(scenario.revisions.assignedTo(node))
                        .as("%s after the rollback", node.name)
                        .isEqualTo(stable);
                assertThat(
                                ledger.isLive(node)
                                        || node.wasDisturbed
                                        || node.isAiling
                                        || node.mustRebuild()
                                        || changedInRebuild.contains(node.name))
                        .as("whether %s is back from its restart after the rollback", node.name)
                        .isTrue();
                aCoveredRestartIsServed(node);
            }
        }
        ledger.rolledBack();
        isAtRest = true;
    }

    /** Only an abort gives a restart up. A request after the failure gets a retry of its own. */
    private void aCoveredRestartIsServed(FakeNode node) {
        if (!ledger.isAborted() && network.restartRequest().equals(requestAtFailure)) {
            assertThat(node.restartWanted)
                    .as("whether %s has yet to restart at the end of the rollback", node.name)
                    .isFalse();
        }
    }

    /** Checks a decision whose events have been judged. */
    void checkWaits() {
        if (isAtRest || hasFailed || ledger.isAborted() || halts.isAllAtOnce()) {
            unblockedAt = network.now();
        } else {
            aChangeThatStopsTheBlocksFailsAfterTwoMinutes();
            aVoterThatTheChangeDoesNotCureStallsIt();
        }
    }

    private void aChangeThatStopsTheBlocksFailsAfterTwoMinutes() {
        if (hasRestartedAny && wereBlocksOnTime) {
            Instant due = network.nextSlot();
            Instant since = due.isAfter(watchedSince) ? due : watchedSince;
            assertThat(network.canDecide() || network.now().isBefore(since.plus(LONGEST_STANDSTILL)))
                    .withFailMessage("the rollout goes on, with a live quorum and no block since %s", since)
                    .isTrue();
        }
    }

    private void aVoterThatTheChangeDoesNotCureStallsIt() {
        if (!isBlockedByAnUncuredVoter() || watchedSince.equals(network.now())) {
            unblockedAt = network.now();
        }
        Duration deadline = scenario.spec().rollout().progressDeadline().duration();
        BlockGateSpec gate = scenario.spec().rollout().gates().blocks();
        Duration blocks =
                network.interval().multipliedBy(gate.when() == BlockGateTiming.EVERY_WAVE ? gate.minAdvance() : 0);
        if (network.now().isAfter(unblockedAt.plus(deadline).plus(GATES).plus(blocks))) {
            assertThat(ConditionType.STALLED.isTrueIn(scenario.status()))
                    .withFailMessage("not Stalled, although a voter has blocked the waves since %s", unblockedAt)
                    .isTrue();
        }
    }

    /**
     * Whether nothing else could be the reason for a wait: no live voter has the change, and none is joining or
     * leaving.
     */
    private boolean isBlockedByAnUncuredVoter() {
        List<FakeNode> changed = ledger.voters().stream().filter(ledger::runsChange).toList();
        return network.live() == network.quorum().votes()
                && !changed.isEmpty()
                && changed.stream()
                        .allMatch(node ->
                                node.isAiling && !node.hostBroken && downtime.isExcused(node) && !isOutdated(node))
                && ledger.voters().stream().anyMatch(node -> ledger.isLive(node) && isOutdated(node))
                && network.nodes().stream()
                        .allMatch(node ->
                                ledger.isWanted(node.name)
                                        && (network.isMember(node.name)
                                                || (node.tier == Tier.NONE
                                                        && ledger.isLive(node)
                                                        && !isOutdated(node))))
                && scenario.operator.pruned.isEmpty();
    }

    private boolean isOutdated(FakeNode node) {
        return !scenario.revisions.assignedTo(node).equals(scenario.revisions.of(scenario.revision(), node.pool));
    }
}
