package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.spec.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Keeps account of the real trouble for which a good change may fail. */
final class Downtime {
    private static final Duration QUORUM_LOST_LIMIT = Duration.ofSeconds(60);

    /** The final gate has this long beyond its blocks, whatever the deadline. */
    private static final Duration FINAL_MARGIN = Duration.ofMinutes(5);

    /** A wave spends up to this much of its deadline on the gates, and between two looks. */
    private static final Duration GATES = Duration.ofSeconds(25);

    private final Scenario scenario;
    private final FakeNetwork network;
    private final Ledger ledger;
    private final Halts halts;

    /** Masternodes that went down before a rollout touched them, and have not been live since. */
    private final Set<String> excused = new HashSet<>();

    private Instant lookedAt;
    private boolean wasInTrouble;
    private boolean wasSuspended;
    private Duration charged = Duration.ZERO;
    private boolean lostQuorum;
    private boolean hasCrashed;

    Downtime(Scenario scenario, Ledger ledger) {
        this.scenario = scenario;
        this.ledger = ledger;
        network = scenario.network;
        halts = scenario.operator.halts;
        lookedAt = network.now();
    }

    /**
     * Accounts for the time since the last stored decision.
     *
     * @param isAtRest whether no rollout was under way until now
     */
    void look(boolean isAtRest) {
        for (FakeNode node : network.nodes()) {
            boolean isAway = node.hostBroken || node.stopped || node.unschedulable;
            if (ledger.isLive(node) || halts.isAllAtOnce()) {
                excused.remove(node.name);
            } else if (!ledger.isTouched(node) && !ledger.runsChange(node) && (isAtRest || isAway)) {
                excused.add(node.name);
            }
            hasCrashed |= node.crashesOn.test(node.running) && !excused.contains(node.name);
        }
        Duration gap = Duration.between(lookedAt, network.now());
        boolean isInTrouble = isInTrouble();
        if (gap.compareTo(Halts.ABSENCE) > 0) {
            Duration quarter = deadline().dividedBy(4);
            charged = charged.plus(quarter.compareTo(Halts.ABSENCE) < 0 ? quarter : Halts.ABSENCE);
        } else if ((isInTrouble || wasInTrouble) && !wasSuspended) {
            charged = charged.plus(gap);
        }
        lookedAt = network.now();
        wasInTrouble = isInTrouble;
        wasSuspended = scenario.isSuspended() && !ledger.isAborted();
        lostQuorum |= halts.lacksQuorumFor(QUORUM_LOST_LIMIT, network.now());
    }

    /** Voters on which an earlier change signs nothing are no quorum either. */
    private boolean isInTrouble() {
        return !network.canDecide() || !down().isEmpty();
    }

    /** The deadline waits for a masternode's first rebuild. */
    private List<FakeNode> down() {
        return network.nodes().stream()
                .filter(node -> !ledger.isLive(node) && !excused.contains(node.name))
                .filter(node -> !(node.rebuilds == 1 && node.progress(network.now()).isPresent()))
                .toList();
    }

    /** A wave that begins on a healthy network has a new deadline. */
    void restarting(List<Restart> restarts) {
        if (restarts.stream().anyMatch(one -> one.wasLive() && one.node().tier != Tier.NONE) && !isInTrouble()) {
            reset();
        }
    }

    /** A change that has failed on probation is no longer the stable revision, on which a voter's fault is excused. */
    void reopened() {
        excused.clear();
    }

    void reset() {
        charged = Duration.ZERO;
        lostQuorum = false;
        hasCrashed = false;
    }

    boolean isExcused(FakeNode node) {
        return excused.contains(node.name);
    }

    boolean justifiesAFailure() {
        Duration shortest = deadline().compareTo(FINAL_MARGIN) < 0 ? deadline() : FINAL_MARGIN;
        return lostQuorum || hasCrashed || charged.plus(GATES).compareTo(shortest) >= 0;
    }

    private Duration deadline() {
        return scenario.spec().rollout().progressDeadline().duration();
    }

    @Override
    public String toString() {
        return "%s of trouble, with %s excused".formatted(charged, excused);
    }
}
