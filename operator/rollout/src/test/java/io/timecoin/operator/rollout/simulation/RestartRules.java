package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.Promotion;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.RolloutEvent;
import io.timecoin.operator.rollout.simulation.FakeRevisions.Template;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that each restart has a reason, has been checked and promoted, and is not mistaken for something else. */
final class RestartRules {
    private final Scenario scenario;
    private final FakeNetwork network;
    private final Ledger ledger;
    private final Halts halts;

    /** Revisions that may spread: completed, promoted, a way back, or rolled out on a halted chain. */
    private final Set<String> released = new HashSet<>();

    /** Masternodes that got an unreleased change while they were down. */
    private final Set<String> excepted = new HashSet<>();

    /** The masternodes that were restarted since a rollout last ended. */
    private final Set<String> inWaves = new HashSet<>();

    /** The masternodes that were live until their last restart. */
    private final Set<String> takenLive = new HashSet<>();

    /** The restart requests when the platform last ran a check. */
    private String ranRequest = "";

    /** The restart requests at the end of the last preflight that passed. */
    private String checkedRequest = "";

    RestartRules(Scenario scenario, Ledger ledger) {
        this.scenario = scenario;
        this.ledger = ledger;
        network = scenario.network;
        halts = scenario.operator.halts;
        release(scenario.revision());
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

    /** Notes that the platform has run a preflight. */
    void ranPreflight() {
        ranRequest = network.restartRequest();
    }

    void check(RolloutEvent event) {
        switch (event.reason()) {
            case PREFLIGHT_PASSED -> checkedRequest = ranRequest;
            case MASTERNODE_LOST -> noRestartIsCalledALoss(event.message());
            case ROLLOUT_COMPLETE -> {
                release(scenario.revision());
                inWaves.clear();
            }
            case ROLLED_BACK, ROLLBACK_FAILED, ROLLOUT_PAUSED -> inWaves.clear();
            default -> {}
        }
    }

    /** Checks an assignment before it is carried out. */
    void check(Restart restart) {
        inWaves.add(restart.name());
        if (restart.wasLive()) {
            takenLive.add(restart.name());
        } else {
            takenLive.remove(restart.name());
        }
        boolean isSame = restart.from().equals(Optional.of(restart.to()));
        if (restart.from().isEmpty() && !restart.action().wasDeleted()) {
            return;
        }
        if (!isSame && !restart.wasLive()) {
            excepted.add(restart.name());
        }
        if (isSame && !restart.action().atOnce()) {
            assertThat(restart.node().restartWanted)
                    .as("whether %s, whose template is the same, was to restart", restart.name())
                    .isTrue();
            aRestartIsCheckedFirst(restart);
        }
    }

    /** A masternode that is still joining serves nobody, so it restarts at once. */
    private void aRestartIsCheckedFirst(Restart restart) {
        boolean isJoining = restart.node().tier != Tier.NONE && !network.isMember(restart.name());
        if (!halts.allowAnyChange() && ledger.isWanted(restart.name()) && !isJoining) {
            assertThat(checkedRequest)
                    .as("the request that was checked before %s", restart.action())
                    .isEqualTo(network.restartRequest());
        }
    }

    private void noRestartIsCalledALoss(String message) {
        assertThat(message.substring(0, message.indexOf(" is gone")).split("[ ,]+"))
                .filteredOn(name -> inWaves.contains(name) && ledger.isWanted(name))
                .as("masternodes of a wave that are called lost")
                .allMatch(name -> network.node(name).wasDisturbed || network.node(name).isAiling);
    }

    /** Checks the network after a decision has been carried out. */
    void checkResult(List<Action> actions) {
        if (actions.stream().anyMatch(Action.Deregister.class::isInstance)) {
            noWaveIsDown();
        }
        if (halts.isAllAtOnce()) {
            release(scenario.revision());
        }
        if (scenario.spec().rollout().promotion() == Promotion.MANUAL) {
            onlyCanariesRunAnUnpromotedChange();
        }
    }

    private void noWaveIsDown() {
        assertThat(ledger.voters())
                .filteredOn(node -> takenLive.contains(node.name) && ledger.isWanted(node.name))
                .filteredOn(node -> !node.wasDisturbed && node.restarts == 0 && node.upAt.isAfter(network.now()))
                .extracting(node -> node.name)
                .as("voters that a wave is restarting during a deregistration")
                .isEmpty();
    }

    private void onlyCanariesRunAnUnpromotedChange() {
        excepted.removeIf(name -> !network.names().contains(name) || !awaitsPromotion(network.node(name)));
        List<String> voters =
                network.nodes().stream()
                        .filter(node ->
                                node.tier != Tier.NONE && awaitsPromotion(node) && !excepted.contains(node.name))
                        .filter(node -> network.isMember(node.name) || ledger.isWanted(node.name))
                        .map(node -> node.name)
                        .toList();
        assertThat(voters)
                .as("voters and joiners on an unpromoted change")
                .hasSizeLessThanOrEqualTo(scenario.spec().rollout().canary());
    }

    private boolean awaitsPromotion(FakeNode node) {
        Optional<Template> own = scenario.revisions.assignedTo(node);
        return own.isPresent()
                && released.stream().noneMatch(revision -> scenario.revisions.of(revision, node.pool).equals(own));
    }
}
