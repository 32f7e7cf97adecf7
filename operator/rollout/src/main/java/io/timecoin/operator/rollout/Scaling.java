package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Obstacle;
import io.timecoin.operator.rollout.network.Roster;
import io.timecoin.operator.rollout.pass.Action;
import io.timecoin.operator.rollout.pass.Admittance;
import io.timecoin.operator.rollout.pass.Budget;
import io.timecoin.operator.rollout.pass.Departures;
import io.timecoin.operator.rollout.pass.EventReason;
import io.timecoin.operator.rollout.pass.RolloutInput;
import io.timecoin.operator.rollout.pass.RolloutPass;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Adds and removes masternodes to match {@code replicas} (consensus.md, Blocks): one at a time, additions first, and
 * never during a rollout or while the chain is halted.
 *
 * <ol>
 *   <li>A joining masternode starts as a full node, syncs, and is then registered on the chain.
 *   <li>A leaving one is deregistered once the other voters have a live quorum, and keeps running until they have taken
 *       over its locks ({@link Departures}). Three voters always remain.
 * </ol>
 *
 * <p>The status records the masternode before any action on it, so that another process can continue.
 */
final class Scaling {

    private Scaling() {}

    /**
     * A pending scaling step.
     *
     * @param after the input once the step is done
     */
    record Expected(Masternode masternode, ScalingStep step, RolloutInput after) {}

    /**
     * Performs the next step.
     *
     * @return the scaling status of the masternode that is joining or leaving, if any
     */
    static Optional<ScalingStatus> next(RolloutPass pass) {
        Optional<ScalingStatus> stored = Optional.ofNullable(pass.input().previous().scaling());
        Optional<String> hold = hold(pass);
        if (hold.isPresent()) {
            return stored.map(known -> waiting(known, hold.get()));
        }
        stored.ifPresent(before -> tellIfDone(pass, before));
        return handingOver(pass.input(), stored)
                .or(() -> choose(pass.input(), stored))
                .map(chosen -> step(pass, chosen, stored));
    }

    /** Returns all pending steps in order, assuming that each succeeds. */
    static List<Expected> expected(RolloutInput input) {
        Optional<ScalingStatus> stored = Optional.ofNullable(input.previous().scaling());
        List<Expected> changes = new ArrayList<>();
        RolloutInput next = input;
        Optional<Masternode> chosen = choose(next, stored);
        while (chosen.isPresent()) {
            ScalingStep step = stepOf(next.roster(), chosen.get());
            next = next.after(chosen.get());
            if (step != ScalingStep.REMOVING || !Roster.isWanted(input.spec(), chosen.get())) {
                changes.add(new Expected(chosen.get(), step, next));
            }
            chosen = choose(next, stored);
        }
        return changes;
    }

    /** Returns the masternode and step that a status schedules for the next reconcile. */
    static Optional<String> intent(TimeNetworkStatus status) {
        return Optional.ofNullable(status.scaling())
                .map(scaling -> scaling.masternode() + " " + scaling.step());
    }

    private static Optional<String> hold(RolloutPass pass) {
        if (pass.input().hibernation().isPresent()) {
            return Optional.of("the network to resume");
        }
        if (!pass.input().roster().isKnown() || pass.stable().isEmpty()) {
            return Optional.of("a node to report the chain's state");
        }
        if (pass.input().spec().rollout().paused()) {
            return Optional.of("spec.rollout.paused to become false");
        }
        if (pass.active().isPresent() || pass.isRolloutDue()) {
            return Optional.of("the rollout to end");
        }
        return pass.input().isHalted() || pass.network().lacksQuorum()
                ? Optional.of("block production to resume")
                : Optional.empty();
    }

    /** Emits an event if the registration or deregistration took effect since the status was stored. */
    private static void tellIfDone(RolloutPass pass, ScalingStatus before) {
        String name = before.masternode();
        boolean counted = isAmong(pass.input().roster().counted(), name);
        String quorum = Budget.words(pass.network());
        switch (before.step()) {
            case SYNCING, JOINING -> {
                if (counted) {
                    pass.tell(EventReason.MASTERNODE_JOINED, name + " is registered; " + quorum);
                }
            }
            case LEAVING -> {
                if (!counted) {
                    pass.tell(
                            EventReason.MASTERNODE_LEFT,
                            name + " is deregistered; " + quorum);
                }
            }
            case REMOVING -> {}
        }
    }

    /** The masternode that has just left and stays as a full node, until the chain has its locks. */
    private static Optional<Masternode> handingOver(
            RolloutInput input, Optional<ScalingStatus> stored) {
        Optional<ScalingStatus> departure =
                stored.filter(known ->
                        known.step() == ScalingStep.LEAVING
                                || known.step() == ScalingStep.REMOVING);
        return input.roster().following().stream()
                .filter(one -> input.spec().deregistered() && isStored(one, departure))
                .filter(one -> Departures.handover(input, one).isPresent())
                .findFirst();
    }

    /** A change in progress finishes first, unless it is a blocked departure; then come additions, then departures. */
    private static Optional<Masternode> choose(RolloutInput input, Optional<ScalingStatus> stored) {
        Roster roster = input.roster();
        List<Masternode> all = new ArrayList<>(roster.gone());
        roster.joining().stream().filter(one -> may(input, one, true)).forEach(all::add);
        all.addAll(leavers(input, stored));
        Predicate<Masternode> isBlocked =
                one ->
                        roster.leaving().contains(one)
                                && Departures.obstacle(input, one).isPresent();
        return all.stream()
                .min(
                        Comparator.comparing(isBlocked::test)
                                .thenComparing(one -> !isStored(one, stored)));
    }

    /** Standbys first, which would otherwise take the seats; within a pool, the highest ordinal first. */
    private static List<Masternode> leavers(RolloutInput input, Optional<ScalingStatus> stored) {
        Network network = input.network();
        boolean isHeld = input.question().isPresent() || Departures.refusal(input).isPresent();
        boolean hasSpareSeat = input.quorum().members() > Departures.LEAST_VOTERS;
        return input.roster().leaving().reversed().stream()
                .filter(one -> hasSpareSeat || network.isStandby(one))
                .filter(one -> !isHeld || isStored(one, stored))
                .filter(one -> may(input, one, false))
                .sorted(Comparator.comparing(one -> !network.isStandby(one)))
                .toList();
    }

    private static boolean isStored(Masternode masternode, Optional<ScalingStatus> stored) {
        return stored.filter(known -> known.masternode().equals(masternode.name())).isPresent();
    }

    private static boolean may(RolloutInput input, Masternode masternode, boolean join) {
        return Admittance.refusal(input.spec().chain(), masternode.tier(), join).isEmpty();
    }

    private static ScalingStatus step(
            RolloutPass pass, Masternode chosen, Optional<ScalingStatus> stored) {
        ScalingStep step = stepOf(pass, chosen);
        Optional<ScalingStatus> same =
                stored.filter(
                        known -> known.masternode().equals(chosen.name()) && known.step() == step);
        same.flatMap(_ -> action(pass, chosen, step)).ifPresent(pass::act);
        Instant since = same.map(ScalingStatus::since).orElse(pass.now());
        return new ScalingStatus(chosen.name(), step, since, words(pass.input(), chosen, step));
    }

    private static ScalingStep stepOf(RolloutPass pass, Masternode chosen) {
        ScalingStep step = stepOf(pass.input().roster(), chosen);
        boolean follows = isAssigned(pass, chosen) && isSynced(pass.input(), chosen);
        boolean registers = chosen.tier() != Tier.NONE && follows;
        return step == ScalingStep.JOINING && !registers ? ScalingStep.SYNCING : step;
    }

    private static ScalingStep stepOf(Roster roster, Masternode chosen) {
        if (roster.leaving().contains(chosen)) {
            return ScalingStep.LEAVING;
        }
        return roster.joining().contains(chosen) ? ScalingStep.JOINING : ScalingStep.REMOVING;
    }

    private static boolean isAssigned(RolloutPass pass, Masternode masternode) {
        return pass.stable().filter(stable -> masternode.isAssigned(stable.id())).isPresent();
    }

    /** A network whose masternodes have all left has no other node to compare with. */
    private static boolean isSynced(RolloutInput input, Masternode masternode) {
        Network network = input.network();
        return masternode
                .status()
                .filter(NodeStatus::synced)
                .filter(status ->
                        network.masternodes().isEmpty()
                                || status.chain().genesisHash().equals(network.genesis()))
                .filter(status ->
                        status.chain().height() + input.spec().rollout().gates().maxHeightLag()
                                >= network.height())
                .isPresent();
    }

    private static Optional<Action> action(RolloutPass pass, Masternode chosen, ScalingStep step) {
        return switch (step) {
            case SYNCING ->
                    pass.stable()
                            .filter(stable -> !chosen.isAssigned(stable.id()))
                            .map(stable -> new Action.Assign(chosen.name(), stable.id(), false));
            case JOINING -> Optional.of(new Action.Register(chosen.name()));
            case LEAVING ->
                    departureWait(pass.input(), chosen).isPresent()
                            ? Optional.empty()
                            : Optional.of(new Action.Deregister(chosen.name()));
            case REMOVING ->
                    Departures.handover(pass.input(), chosen).isPresent()
                            ? Optional.empty()
                            : Optional.of(new Action.Remove(chosen.name()));
        };
    }

    /** Why no deregistration is sent now. Another one during the wait for a motion would only cost a fee. */
    private static Optional<String> departureWait(RolloutInput input, Masternode leaver) {
        return Departures.obstacle(input, leaver)
                .or(() ->
                        Optional.of("the motion that releases its seat")
                                .filter(_ -> Departures.awaitsMotion(input, leaver)));
    }

    private static String words(RolloutInput input, Masternode chosen, ScalingStep step) {
        Optional<String> obstacle = input.enrolment().obstacle(chosen.name()).map(Obstacle::words);
        return switch (step) {
            case SYNCING ->
                    chosen.status()
                            .map(status ->
                                    "%s to follow the chain: height %d of %d"
                                            .formatted(
                                                    chosen.name(),
                                                    status.chain().height(),
                                                    input.network().height()))
                            .orElse(chosen.name() + " to answer");
            case JOINING -> obstacle.orElse("a block that registers " + chosen.name());
            case LEAVING ->
                    departureWait(input, chosen)
                            .or(() -> obstacle)
                            .orElse("a block that deregisters " + chosen.name());
            case REMOVING -> Departures.handover(input, chosen).orElse(chosen.name() + " to stop");
        };
    }

    private static ScalingStatus waiting(ScalingStatus known, String what) {
        return new ScalingStatus(known.masternode(), known.step(), known.since(), what);
    }

    private static boolean isAmong(List<Masternode> masternodes, String name) {
        return masternodes.stream().anyMatch(one -> one.name().equals(name));
    }
}
