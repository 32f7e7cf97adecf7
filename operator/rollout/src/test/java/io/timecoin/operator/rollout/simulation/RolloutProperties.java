package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.RolloutEvent;
import io.timecoin.operator.rollout.simulation.FakeRevisions.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Checks what holds for every reconcile, whatever is edited. It judges by the templates that the masternodes run. */
final class RolloutProperties {
    private record Before(
            Optional<Template> template,
            boolean wasLive,
            boolean wasStarted,
            boolean wantedRestart,
            boolean wasDisturbed) {}

    /** A masternode that started longer ago than this is no longer part of a superseded wave. */
    private static final Duration RESTART_TIME = Duration.ofSeconds(10);

    private final Scenario scenario;
    private final FakeNetwork network;

    /** Revisions that may spread: completed, promoted, a way back, or rolled out on a halted chain. */
    private final Set<String> released = new HashSet<>();

    /** Masternodes that got an unreleased change while they were down. */
    private final Set<String> excepted = new HashSet<>();

    /** Masternodes whose host is down, and failed while they ran the stable revision. */
    private final Set<String> lostOnStable = new HashSet<>();

    /** The restart requests at the end of the last preflight that passed. */
    private String checkedRequest = "";

    private final List<String> restarts = new ArrayList<>();

    RolloutProperties(Scenario scenario) {
        this.scenario = scenario;
        this.network = scenario.network;
    }

    /** Lets a revision spread beyond the canaries. */
    void release(String revision) {
        released.add(revision);
    }

    /** Releases a revision, and with it the edits that it superseded. */
    void promote(String revision) {
        release(revision);
        network.nodes().forEach(node -> release(node.assigned));
    }

    /** Notes that a host has failed or come back. */
    void hostChanged(FakeNode node) {
        RolloutStatus rollout = scenario.rollout();
        boolean isYetToRestart =
                rollout.step() == RolloutStep.UPGRADING
                        && !scenario.revisions
                                .assignedTo(node)
                                .equals(scenario.revisions.of(rollout.revision(), node.pool))
                        && node.startedAt.plus(RESTART_TIME).isBefore(rollout.startedAt());
        boolean isRestarting = rollout.upgrading().contains(node.name) && !isYetToRestart;
        boolean isUntouched =
                scenario.revisions
                                .assignedTo(node)
                                .equals(scenario.revisions.of(stable(), node.pool))
                        && !isRestarting;
        if (node.hostBroken && isUntouched) {
            lostOnStable.add(node.name);
        } else {
            lostOnStable.remove(node.name);
        }
    }

    /** The masternodes that were assigned another revision, in order. */
    List<String> restarts() {
        return restarts;
    }

    /** Reconciles once, checks the result, and returns the actions. */
    List<Action> reconcile() {
        Map<String, Before> before = new HashMap<>();
        for (FakeNode node : network.nodes()) {
            before.put(
                    node.name,
                    new Before(
                            scenario.revisions.assignedTo(node),
                            node.isSynced(network.now()),
                            !node.assigned.isEmpty(),
                            node.restartWanted,
                            node.wasDisturbed));
        }
        RolloutStep step = scenario.rollout().step();

        Decision decision = scenario.reconcile();
        List<Action> actions = decision.actions();
        for (RolloutEvent event : decision.events()) {
            if (event.reason() == EventReason.PREFLIGHT_PASSED) {
                checkedRequest = network.restartRequest();
            } else if (event.reason() == EventReason.ROLLOUT_FAILED
                    || event.reason() == EventReason.ROLLBACK_FAILED) {
                noLostHostIsBlamed(event.message());
            } else if (event.reason() == EventReason.MASTERNODE_LOST) {
                noRestartIsCalledALoss(event.message(), before);
            }
        }

        release(stable());
        if (scenario.rollout().strategy() == RolloutStrategy.ALL_AT_ONCE) {
            release(scenario.rollout().revision());
        }
        for (Action action : actions) {
            if (action instanceof Action.Assign assign) {
                restartsOnlyForItsOwnTemplate(
                        assign, Objects.requireNonNull(before.get(assign.masternode())));
            } else if (action instanceof Action.Deregister) {
                noWaveIsDown();
            }
        }
        onlyCanariesRunAnUnpromotedChange();
        if (step != RolloutStep.ROLLED_BACK
                && scenario.rollout().step() == RolloutStep.ROLLED_BACK) {
            aRollbackEndsOnTheStableRevision();
            aCoveredRestartIsServed();
        }
        assertThat(scenario.operator.violations()).isEmpty();
        return actions;
    }

    private void restartsOnlyForItsOwnTemplate(Action.Assign assign, Before before) {
        Optional<Template> next = scenario.revisions.assignedTo(network.node(assign.masternode()));
        assertThat(next).as("the template that %s assigns", assign).isPresent();
        if (!before.wasStarted() || (assign.atOnce() && next.equals(before.template()))) {
            return;
        }
        if (before.wantedRestart() && next.equals(before.template())) {
            aRestartIsCheckedFirst(assign);
            return;
        }
        assertThat(next)
                .as("%s restarts, so its template changed", assign.masternode())
                .isNotEqualTo(before.template());
        restarts.add(assign.masternode());
        if (!before.wasLive()) {
            excepted.add(assign.masternode());
        }
    }

    /** A masternode that is still joining serves nobody, so it restarts at once. */
    private void aRestartIsCheckedFirst(Action.Assign assign) {
        ScalingStatus scaling = scenario.status().scaling();
        boolean isJoining = scaling != null && scaling.masternode().equals(assign.masternode());
        if (scenario.rollout().strategy() != RolloutStrategy.ALL_AT_ONCE
                && isWanted(assign.masternode())
                && !isJoining) {
            assertThat(checkedRequest)
                    .as("the request that was checked before %s", assign)
                    .isEqualTo(network.restartRequest());
        }
    }

    private void noLostHostIsBlamed(String failure) {
        if (scenario.rollout().strategy() != RolloutStrategy.ALL_AT_ONCE) {
            for (String name : lostOnStable) {
                assertThat(failure).doesNotContain("version: " + name + " ");
            }
        }
    }

    private static void noRestartIsCalledALoss(String message, Map<String, Before> before) {
        assertThat(message.substring(0, message.indexOf(" is gone")).split("[ ,]+"))
                .filteredOn(before::containsKey)
                .as("masternodes that are called lost")
                .allMatch(name -> Objects.requireNonNull(before.get(name)).wasDisturbed());
    }

    private void noWaveIsDown() {
        assertThat(network.nodes())
                .filteredOn(node ->
                        network.isMember(node.name)
                                && scenario.rollout().upgrading().contains(node.name))
                .filteredOn(node ->
                        !scenario.rollout().excused().contains(node.name) && isWanted(node.name))
                .filteredOn(
                        node -> node.waitsToStop || (!node.hostBroken && !node.isUp(network.now())))
                .extracting(node -> node.name)
                .as("masternodes of a wave that are down during a deregistration")
                .isEmpty();
    }

    private void onlyCanariesRunAnUnpromotedChange() {
        excepted.removeIf(
                name -> !network.names().contains(name) || !awaitsPromotion(network.node(name)));
        List<String> voters =
                network.nodes().stream()
                        .filter(node ->
                                node.tier != Tier.NONE
                                        && awaitsPromotion(node)
                                        && !excepted.contains(node.name))
                        .filter(node -> network.isMember(node.name) || isWanted(node.name))
                        .map(node -> node.name)
                        .toList();
        assertThat(voters)
                .as("voters and joiners on an unpromoted change")
                .hasSizeLessThanOrEqualTo(scenario.spec().rollout().canary());
    }

    private boolean awaitsPromotion(FakeNode node) {
        Optional<Template> own = scenario.revisions.assignedTo(node);
        return own.isPresent()
                && released.stream()
                        .noneMatch(
                                revision -> scenario.revisions.of(revision, node.pool).equals(own));
    }

    /** A masternode that leaves, or whose pool is newer than the stable revision, has nothing to return to. */
    private void aRollbackEndsOnTheStableRevision() {
        for (FakeNode node : network.nodes()) {
            Optional<Template> stable = scenario.revisions.of(stable(), node.pool);
            if (network.isMember(node.name) && isWanted(node.name) && stable.isPresent()) {
                assertThat(scenario.revisions.assignedTo(node))
                        .as("%s after the rollback", node.name)
                        .isEqualTo(stable);
            }
        }
    }

    /** Only an abort gives a restart up. A request after the last check gets a retry of its own. */
    private void aCoveredRestartIsServed() {
        RolloutStatus rollout = scenario.rollout();
        if (rollout.abortedAt() == null
                && network.restartRequest().equals(rollout.restartRequest())) {
            assertThat(network.nodes())
                    .filteredOn(node ->
                            network.isMember(node.name)
                                    && isWanted(node.name)
                                    && scenario.revisions.of(stable(), node.pool).isPresent())
                    .filteredOn(node -> node.restartWanted)
                    .extracting(node -> node.name)
                    .as("masternodes that were not restarted by the end of the rollback")
                    .isEmpty();
        }
    }

    boolean isWanted(String name) {
        TimeNetworkSpec spec = scenario.spec();
        return spec.masternodes().stream()
                .anyMatch(pool ->
                        spec.ordinals(pool)
                                .anyMatch(ordinal -> name.equals(pool.name() + "-" + ordinal)));
    }

    private String stable() {
        return Objects.requireNonNull(scenario.status().stable()).revision();
    }
}
