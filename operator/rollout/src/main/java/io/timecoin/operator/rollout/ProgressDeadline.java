package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.GateContext;
import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.gates.GateReport;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.reconcile.Obstacle;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.Transition;
import io.timecoin.operator.rollout.reconcile.WaitReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Decides how long a rollout may wait for its gates, its masternodes and the quorum before it fails. */
final class ProgressDeadline {
    /** Longer than the restart of any healthy wave (rollout-reference.md, Failures). */
    private static final Duration QUORUM_LOST_LIMIT = Duration.ofSeconds(60);

    /** The time that the final gate gets beyond its duration on a healthy network (rollout-reference.md). */
    private static final Duration FINAL_MARGIN = Duration.ofMinutes(5);

    private ProgressDeadline() {}

    /**
     * Whether a rollout that must keep the quorum has lacked it for too long. A loss that is caused by the voters of
     * other owners does not count.
     */
    static boolean hasLostQuorum(ReconcileContext context) {
        return !context.isRollback()
                && !context.network().lacksExternalVoters()
                && context.current().strategy() != RolloutStrategy.ALL_AT_ONCE
                && context.input().chain().hasLackedQuorumFor(QUORUM_LOST_LIMIT, context.now());
    }

    /** Takes a sample of the gates. */
    static Sampling sampleGates(ReconcileContext context, GateContext gateContext) {
        Sampling sampling = Sampling.take(context.current(), gateContext);
        context.set(sampling.rollout());
        context.recordGates(sampling.report());
        return sampling;
    }

    static GateContext gateContext(
            ReconcileContext context, Set<String> gated, boolean isFinalGate) {
        return new GateContext(
                context.input().spec(),
                context.network(),
                context.target(),
                gated,
                context.current().strategy() == RolloutStrategy.ALL_AT_ONCE || isFinalGate,
                isFinalGate,
                Optional.ofNullable(context.current().baseline()),
                context.now());
    }

    /** Handles gates that have not passed yet: waits, or fails on a permanent failure or an expired deadline. */
    static Transition waitOrFail(
            ReconcileContext context, GateContext gateContext, GateReport report) {
        RolloutStatus rollout = context.current();
        Optional<String> permanent = report.permanentFailure();
        if (permanent.isPresent()) {
            return new Transition.Fail(new Obstacle(permanent.get(), report.masternodes()));
        }
        if (report.isBlockedExternally() || isCatchingUp(context, report)) {
            context.change(next -> next.deadlineAt(null));
            return context.waitFor(obstacle(report).orElseGet(() -> Obstacle.of("others")));
        }
        Obstacle problem =
                obstacle(report)
                        .orElseGet(() ->
                                Obstacle.of("samples: " + rollout.passes() + " passed in a row"));
        if (!gateContext.isFinalGate()) {
            start(context);
        } else if (rollout.deadlineAt() == null) {
            context.change(next -> next.deadlineAt(ofFinalGate(context)));
        }
        if (report.failsOnly(GateName.BLOCKS)) {
            extend(context, blocksDeadline(context, gateContext));
        }
        if (isExpired(context)) {
            // Do not blame the blocks gate before its own deadline.
            GateReport overdue =
                    context.now().isBefore(blocksDeadline(context, gateContext))
                            ? report.without(GateName.BLOCKS)
                            : report;
            return new Transition.Fail(obstacle(overdue).orElse(problem), report.isOnlyUnknown());
        }
        return context.waitFor(
                problem,
                report.isNotAMasternode() ? WaitReason.NOT_A_MASTERNODE : WaitReason.IN_PROGRESS);
    }

    /** Returns the problem of the first gate that does not pass. */
    static Optional<Obstacle> obstacle(GateReport report) {
        return report.problem().map(message -> new Obstacle(message, report.masternodes()));
    }

    /**
     * Returns the deadline of the blocks gate, which starts when its blocks can exist: their intervals after the
     * genesis, or after the checked masternodes started. Crash restarts are ignored, or they could postpone it forever.
     */
    private static Instant blocksDeadline(ReconcileContext context, GateContext gateContext) {
        Network network = context.network();
        Stream<Instant> starts =
                gateContext.instances().filter(one -> one.restarts() == 0).map(Instance::startedAt);
        Stream<Instant> genesis = network.headSlot().filter(_ -> network.height() == 0).stream();
        Instant from =
                Stream.concat(starts, genesis)
                        .reduce(
                                context.current().startedAt(),
                                BinaryOperator.maxBy(Instant::compareTo));
        Duration patience =
                gateContext.isFinalGate()
                        ? FINAL_MARGIN
                        : gateContext.spec().rollout().progressDeadline().duration();
        return from.plus(Gates.blockTime(gateContext.spec(), gateContext.isFinalGate()))
                .plus(patience);
    }

    private static void extend(ReconcileContext context, Instant until) {
        Instant deadline = context.current().deadlineAt();
        if (deadline != null && deadline.isBefore(until)) {
            context.change(next -> next.deadlineAt(until));
        }
    }

    /** Whether a network is in the initial sync of a joined chain, which may be long and has no deadline. */
    private static boolean isCatchingUp(ReconcileContext context, GateReport report) {
        return context.input().spec().chain().join() != null
                && context.stable().isEmpty()
                && report.passes(GateName.VERSION)
                && !report.passes(GateName.READY);
    }

    /** Sets the deadline of the wave, unless it has one. */
    static void start(ReconcileContext context) {
        if (context.current().deadlineAt() == null) {
            Duration patience = context.input().spec().rollout().progressDeadline().duration();
            context.change(next -> next.deadlineAt(context.now().plus(patience)));
        }
    }

    /** Returns the deadline of a final gate that begins now, or continues after a wait without one. */
    static Instant ofFinalGate(ReconcileContext context) {
        return context.now()
                .plus(Gates.expectedWait(context.input().spec(), true))
                .plus(FINAL_MARGIN);
    }

    static boolean isHalfExpired(ReconcileContext context) {
        Instant deadline = context.current().deadlineAt();
        Duration half = context.input().spec().rollout().progressDeadline().duration().dividedBy(2);
        return deadline != null && context.now().isAfter(deadline.minus(half));
    }

    static boolean isExpired(ReconcileContext context) {
        Instant deadline = context.current().deadlineAt();
        return deadline != null && context.now().isAfter(deadline);
    }
}
