package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.GateContext;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.plan.Planner;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Obstacle;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.QuorumBudget;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Scopes;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.reconcile.WaitReason;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Moves the masternodes to the target revision in waves, for a rollout or a rollback.
 *
 * <ol>
 *   <li>Without a wave, it plans the next one and records it in the status. Only a later reconcile, which finds it
 *       stored, acts on it. If no masternode is left, the final gate follows.
 *   <li>With a stored wave, it assigns the revision to the wave's masternodes, as far as the quorum allows and their Pods can start.
 *   <li>Once all are assigned, it evaluates the gates. If they pass, the next wave or a {@link CanaryHold} begins.
 *   <li>The rollout fails on a permanent gate failure, an expired deadline, or a minute without a quorum.
 *   <li>The removal of a dropped voter goes before the waves and the final gate: {@link RemovalPrecedence}.
 *   <li>A rollback switches to all at once when the chain halts.
 * </ol>
 *
 * <p>Each step is idempotent, and resumes from the status and the observation after an interruption.
 */
final class Waves {
    private Waves() {}

    static Transition evaluate(ReconcileContext context) {
        if (ProgressDeadline.hasLostQuorum(context)) {
            return new Transition.Fail(QuorumBudget.obstacle(context.network()));
        }
        Optional<Transition> fault = RevisionFaults.find(context);
        if (fault.isPresent()) {
            return fault.get();
        }
        if (context.isRollback()
                && context.current().strategy() != RolloutStrategy.ALL_AT_ONCE
                && context.input().isHalted()) {
            context.change(next -> next.strategy(RolloutStrategy.ALL_AT_ONCE).upgrading(List.of()));
        }
        return context.current().upgrading().isEmpty()
                ? new Transition.NextWave()
                : advance(context);
    }

    /** Plans the next wave and records it in the status. */
    static Transition next(ReconcileContext context) {
        List<List<String>> waves =
                Planner.plan(context.network(), Scopes.current(context), context.limits());
        if (CanaryHold.isDue(context)) {
            // The canaries were started by a superseded rollout, or as replacements.
            record(context, CanaryHold.canaries(context), waves.size() + 1);
            return context.waitFor("gates of the canaries");
        }
        if (waves.isEmpty()) {
            return RemovalPrecedence.awaited(context)
                    .or(() -> RemovalPrecedence.joiningCanaries(context))
                    .map(removal -> waitForOthers(context, removal))
                    .orElseGet(() -> new Transition.ToFinalGate(false));
        }
        List<String> first =
                notHeldByRemoval(context, find(context, waves.getFirst())).stream()
                        .map(Masternode::name)
                        .toList();
        if (first.isEmpty()) {
            return waitForBudget(context);
        }

        Optional<String> opening = MaintenanceWindow.opening(context, context.target().id());
        if (opening.isPresent()) {
            context.change(next -> next.deadlineAt(null));
            return context.waitFor(
                    "rollout.window, which opens " + opening.get(), WaitReason.OUTSIDE_WINDOW);
        }
        record(context, first, waves.size());
        context.emit(
                EventReason.WAVE_STARTED,
                "wave %d of %d: %s to %s; %s"
                        .formatted(
                                context.current().wave(),
                                context.current().waves(),
                                MessageText.abbreviate(first),
                                context.target().image(),
                                QuorumBudget.describe(context.network())));
        return context.waitFor(
                new Obstacle("start of the wave with " + MessageText.abbreviate(first), first));
    }

    /** Records a wave. An excused masternode that is live again is gated like any other. */
    private static void record(ReconcileContext context, List<String> names, int remainingWaves) {
        RolloutStatus rollout = context.current();
        List<String> excused = new ArrayList<>(rollout.excused());
        find(context, names).stream()
                .filter(context.network()::isLive)
                .forEach(one -> excused.remove(one.name()));
        context.change(next ->
                next.wave(rollout.wave() + 1)
                        .waves(rollout.wave() + remainingWaves)
                        .upgrading(names)
                        .excused(excused)
                        .passes(0)
                        .sampledAt(null)
                        .baseline(null)
                        .gates(List.of())
                        .waveStartedAt(context.now())
                        .deadlineAt(null));
    }

    private static List<Masternode> find(ReconcileContext context, List<String> names) {
        return names.stream().flatMap(name -> context.network().find(name).stream()).toList();
    }

    /** While a removal goes first, only masternodes that are down are restarted: it may need them back. */
    private static List<Masternode> notHeldByRemoval(
            ReconcileContext context, List<Masternode> wave) {
        return RemovalPrecedence.goesFirst(context).isPresent()
                ? wave.stream().filter(context.network()::isDown).toList()
                : wave;
    }

    private static Transition advance(ReconcileContext context) {
        String target = context.target().id();
        List<Masternode> wave = find(context, context.current().upgrading());
        if (wave.isEmpty()) {
            // All were removed. If they were the canaries of a hold, others take their place.
            boolean wasHeld = Promotions.hold(context.current()).isPresent();
            context.change(next ->
                    (wasHeld ? next.hold(null) : next).upgrading(List.of()).deadlineAt(null));
            return new Transition.NextWave();
        }
        List<Masternode> outdated = Scopes.current(context).outdated(context.network());
        List<Masternode> pending = wave.stream().filter(outdated::contains).toList();
        List<String> surplus = CanaryHold.beyondLimit(context, pending);
        if (!surplus.isEmpty()) {
            List<String> rest =
                    context.current().upgrading().stream()
                            .filter(name -> !surplus.contains(name))
                            .toList();
            context.change(next -> next.upgrading(rest));
            return new Transition.Evaluate();
        }
        if (!pending.isEmpty()) {
            List<Masternode> startable =
                    pending.stream()
                            .filter(one ->
                                    context.network().isDown(one)
                                            || missingObject(context, one).isEmpty())
                            .toList();
            return startable.isEmpty()
                    ? waitForObject(context, pending.getFirst())
                    : assign(context, startable);
        }
        wave.stream()
                .filter(one -> one.isAssigned(target))
                .forEach(one -> unblock(context, one, target));
        Transition next = evaluateGates(context);
        CanaryHold.reason(context).ifPresent(context::waitReason);
        return next;
    }

    /** Returns what the masternode's Pod could not start without, on the target revision. */
    private static Optional<String> missingObject(ReconcileContext context, Masternode masternode) {
        return Optional.ofNullable(
                context.input().workloads().missingObjects().get(masternode.pool()));
    }

    private static Transition waitForObject(ReconcileContext context, Masternode masternode) {
        String message =
                "%s does not exist, and %s could not start without it; create it, or change the spec"
                        .formatted(
                                missingObject(context, masternode).orElseThrow(),
                                masternode.name());
        Transition next = waitForOthers(context, Obstacle.of(message, masternode.name()));
        context.waitReason(WaitReason.OBJECT_MISSING);
        return next;
    }

    private static Transition assign(ReconcileContext context, List<Masternode> pending) {
        boolean protect =
                context.current().strategy() != RolloutStrategy.ALL_AT_ONCE
                        && !context.input().isHalted();
        List<Masternode> wanted = notHeldByRemoval(context, pending);
        List<Masternode> now = protect ? QuorumBudget.allowed(context, wanted) : wanted;
        if (now.isEmpty()) {
            String next = pending.getFirst().name();
            return QuorumBudget.isBlockDue(context) && !wanted.isEmpty()
                    ? context.waitFor(Obstacle.of("next block: then " + next, next))
                    : waitForBudget(context);
        }
        List<String> names = now.stream().map(Masternode::name).toList();
        String listed = MessageText.abbreviate(names);
        if (ProgressDeadline.isExpired(context)) {
            return new Transition.Fail(
                    new Obstacle("version: " + listed + " did not accept the revision", names));
        }
        ProgressDeadline.start(context);
        String target = context.target().id();
        now.forEach(one ->
                context.addAction(
                        new Action.Assign(
                                one.name(), target, skipsGracefulShutdown(context, one))));
        String what = context.stable().isEmpty() ? "start of " : "restart of ";
        return context.waitFor(new Obstacle(what + listed, names));
    }

    /**
     * Whether to skip the graceful shutdown: the masternode is unresponsive, or all voters of the chain restart
     * together. A shared chain continues without this network, so there its voters shut down one at a time.
     */
    private static boolean skipsGracefulShutdown(ReconcileContext context, Masternode masternode) {
        Network network = context.network();
        boolean isAll = network.hasWholeChain();
        return (isAll && context.current().strategy() == RolloutStrategy.ALL_AT_ONCE)
                || network.isUnresponsive(masternode);
    }

    /** A Pod that is not ready can block its own replacement. */
    private static void unblock(ReconcileContext context, Masternode masternode, String target) {
        if (!masternode.ready()
                && !masternode.runs(target)
                && context.network().waitsToStop(masternode).isEmpty()) {
            masternode
                    .instance()
                    .map(instance -> new Action.DeleteStuck(masternode.name(), instance.id()))
                    .ifPresent(context::addAction);
        }
    }

    /** Evaluates the gates for the restarted masternodes. One that delays its shutdown has no deadline. */
    private static Transition evaluateGates(ReconcileContext context) {
        RolloutStatus wave = context.current();
        List<String> waiting = delayingShutdown(context);
        TreeSet<String> gated = new TreeSet<>(wave.upgrading());
        wave.excused().forEach(gated::remove);
        waiting.forEach(gated::remove);
        FinalGate.retainGated(context, gated);
        find(context, waiting).stream()
                .filter(one -> skipsGracefulShutdown(context, one))
                .forEach(one ->
                        context.addAction(
                                new Action.Assign(one.name(), context.target().id(), true)));
        if (gated.isEmpty() && !waiting.isEmpty()) {
            return waitForShutdown(context, waiting);
        }
        GateContext ofWave = ProgressDeadline.gateContext(context, gated, false);
        // The last wave checks the whole network, so that the final gate can reuse its samples.
        GateContext gateContext =
                waiting.isEmpty() && isLast(context)
                        ? ofWave.widenedTo(FinalGate.checkedNames(context))
                        : ofWave;
        Sampling sampling = ProgressDeadline.sampleGates(context, gateContext);
        if (!sampling.isPassed()) {
            return ProgressDeadline.waitOrFail(context, gateContext, sampling.report());
        }
        if (!waiting.isEmpty()) {
            return waitForShutdown(context, waiting);
        }
        Optional<String> awaited = awaitedRpcNode(context);
        if (awaited.isPresent()) {
            ProgressDeadline.start(context);
            return context.waitFor(
                    Obstacle.of(
                            awaited.get() + " to be ready, before the only ready RPC node restarts",
                            awaited.get()));
        }
        Optional<Transition> held = CanaryHold.afterGates(context, gateContext);
        if (held.isPresent()) {
            return held.get();
        }
        context.change(next -> next.upgrading(List.of()).deadlineAt(null));
        context.emit(
                EventReason.WAVE_PASSED,
                "wave %d of %d: all gates passed for %s%s"
                        .formatted(
                                wave.wave(),
                                wave.waves(),
                                MessageText.abbreviate(wave.upgrading()),
                                describeMissedSlots(wave)));
        return gateContext.checked().equals(FinalGate.checkedNames(context))
                        && RemovalPrecedence.awaited(context).isEmpty()
                ? new Transition.ToFinalGate(true)
                : new Transition.NextWave();
    }

    /**
     * Returns an RPC node of the wave that could take over from the only ready one. The gates do not wait for it if it was
     * down when the rollout began. It may never return, so it gets half of the deadline and leaves the gates the rest.
     */
    private static Optional<String> awaitedRpcNode(ReconcileContext context) {
        List<Masternode> rpcNodes =
                context.network().masternodes(one -> one.tier() == Tier.NONE && !one.hibernated());
        List<Masternode> ready = rpcNodes.stream().filter(Masternode::ready).toList();
        if (context.isRollback()
                || Promotions.hold(context.current()).isPresent()
                || ProgressDeadline.isHalfExpired(context)
                || ready.size() != 1
                || ready.getFirst().isAssigned(context.target().id())) {
            return Optional.empty();
        }
        return rpcNodes.stream()
                .map(Masternode::name)
                .filter(context.current().upgrading()::contains)
                .findFirst();
    }

    private static boolean isLast(ReconcileContext context) {
        return Scopes.current(context).outdated(context.network()).isEmpty();
    }

    /** The blocks gate measures again after a missed slot, so a wave can pass in spite of one. */
    private static String describeMissedSlots(RolloutStatus rollout) {
        return rollout.missedSlots() == 0
                ? ""
                : "; %s missed since the rollout began"
                        .formatted(MessageText.count(rollout.missedSlots(), "slot"));
    }

    /** Returns the masternodes of the wave that are delaying their shutdown and still sign. */
    private static List<String> delayingShutdown(ReconcileContext context) {
        String target = context.target().id();
        return find(context, context.current().upgrading()).stream()
                .filter(one -> one.isAssigned(target) && !one.runs(target))
                .filter(one -> context.network().waitsToStop(one).isPresent())
                .map(Masternode::name)
                .toList();
    }

    private static Transition waitForShutdown(ReconcileContext context, List<String> waiting) {
        context.change(next -> next.deadlineAt(null));
        String first = waiting.getFirst();
        String reason =
                context.network().find(first).flatMap(context.network()::waitsToStop).orElse("");
        return context.waitFor(
                Obstacle.of("%s to stop, which it delays %s".formatted(first, reason), first));
    }

    /** Waits because the disruption budget is used up, or reserved for a removal. */
    private static Transition waitForBudget(ReconcileContext context) {
        Network network = context.network();
        return waitForOthers(
                context,
                RemovalPrecedence.awaited(context)
                        .or(() -> RemovalPrecedence.underWay(context))
                        .or(() -> RemovalPrecedence.joiningCanaries(context))
                        .orElseGet(() ->
                                new Obstacle(
                                        QuorumBudget.describeShortage(network),
                                        QuorumBudget.votersNotLive(network))));
    }

    /**
     * Waits between waves. The wait has a deadline only if an upgraded masternode is not live; the failure of another one
     * is not the revision's fault.
     */
    private static Transition waitForOthers(ReconcileContext context, Obstacle what) {
        String target = context.target().id();
        Network network = context.network();
        boolean ownFault =
                network.masternodes(Scopes.gated(context, target)).stream()
                        .anyMatch(one ->
                                one.isAssigned(target)
                                        && !network.isLive(one)
                                        && !context.current().excused().contains(one.name()));
        if (!ownFault) {
            context.change(next -> next.deadlineAt(null));
            return context.waitFor(what);
        }
        if (ProgressDeadline.isExpired(context)) {
            return new Transition.Fail(QuorumBudget.obstacle(network));
        }
        ProgressDeadline.start(context);
        return context.waitFor(QuorumBudget.obstacle(network));
    }
}
