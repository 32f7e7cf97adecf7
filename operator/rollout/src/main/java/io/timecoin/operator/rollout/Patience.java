package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.gates.GateReport;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.gates.Trial;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import io.timecoin.operator.rollout.pass.WaitReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Decides how long a rollout may wait for its gates, its masternodes and the quorum before it fails. */
final class Patience {
    /** Longer than the restart of any healthy wave (rollouts.md, When it fails). */
    private static final Duration QUORUM_LOST_LIMIT = Duration.ofSeconds(60);

    /** The time that the final gate gets beyond its duration on a healthy network (rollouts.md). */
    static final Duration FINAL_MARGIN = Duration.ofMinutes(5);

    private Patience() {}

    /**
     * Whether a rollout that must keep the quorum has lacked it for too long. A loss that is caused by the voters of
     * other owners does not count.
     */
    static boolean hasLostQuorum(RolloutPass pass) {
        return !pass.isRollback()
                && !pass.network().lacksOthers()
                && pass.current().strategy() != RolloutStrategy.ALL_AT_ONCE
                && pass.input().chain().hasLackedQuorumFor(QUORUM_LOST_LIMIT, pass.now());
    }

    /** Takes a sample of the gates. */
    static Sampling judge(RolloutPass pass, Trial trial) {
        Sampling sampling = Sampling.take(pass.current(), trial);
        pass.set(sampling.rollout());
        pass.judged(sampling.report());
        return sampling;
    }

    static Trial trial(RolloutPass pass, Set<String> judged, boolean atTheEnd) {
        return new Trial(
                pass.input().spec(),
                pass.network(),
                pass.target(),
                judged,
                pass.current().strategy() == RolloutStrategy.ALL_AT_ONCE || atTheEnd,
                atTheEnd,
                Optional.ofNullable(pass.current().baseline()),
                pass.now());
    }

    /** Handles gates that have not passed yet: waits, or fails on a permanent failure or an expired deadline. */
    static Transition waitOrFail(RolloutPass pass, Trial trial, GateReport report) {
        RolloutStatus rollout = pass.current();
        Optional<String> forGood = report.failedForGood();
        if (forGood.isPresent()) {
            return new Transition.Fail(forGood.get());
        }
        if (report.isHeldUpByOthers() || isCatchingUp(pass, report)) {
            pass.change(next -> next.deadlineAt(null));
            return pass.waitFor(report.problem().orElse("others"));
        }
        String problem =
                report.problem()
                        .orElseGet(() -> "samples: " + rollout.passes() + " passed in a row");
        if (!trial.atTheEnd()) {
            begin(pass);
        }
        if (report.lacksOnly(GateName.BLOCKS)) {
            postpone(pass, blocksDeadline(pass, trial));
        }
        if (isOver(pass)) {
            // Do not blame the blocks gate before its own deadline.
            GateReport overdue =
                    pass.now().isBefore(blocksDeadline(pass, trial))
                            ? report.without(GateName.BLOCKS)
                            : report;
            return new Transition.Fail(overdue.problem().orElse(problem), report.isOnlyUnknown());
        }
        return pass.waitFor(
                problem,
                report.isProblemForeign() ? WaitReason.NOT_A_MASTERNODE : WaitReason.IN_PROGRESS);
    }

    /**
     * Returns the deadline of the blocks gate, which starts when its blocks can exist: their intervals after the
     * genesis, or after the checked masternodes started. Crash restarts are ignored, or they could postpone it forever.
     */
    private static Instant blocksDeadline(RolloutPass pass, Trial trial) {
        Network network = pass.network();
        Stream<Instant> starts =
                trial.instances().filter(one -> one.restarts() == 0).map(Instance::startedAt);
        Stream<Instant> genesis = network.headSlot().filter(_ -> network.height() == 0).stream();
        Instant from =
                Stream.concat(starts, genesis)
                        .reduce(
                                pass.current().startedAt(),
                                BinaryOperator.maxBy(Instant::compareTo));
        Duration patience =
                trial.atTheEnd()
                        ? FINAL_MARGIN
                        : trial.spec().rollout().progressDeadline().duration();
        return from.plus(Gates.blockTime(trial.spec(), trial.atTheEnd())).plus(patience);
    }

    private static void postpone(RolloutPass pass, Instant until) {
        Instant deadline = pass.current().deadlineAt();
        if (deadline != null && deadline.isBefore(until)) {
            pass.change(next -> next.deadlineAt(until));
        }
    }

    /** Whether a network is in the initial sync of a joined chain, which may be long and has no deadline. */
    private static boolean isCatchingUp(RolloutPass pass, GateReport report) {
        return pass.input().spec().chain().join() != null
                && pass.stable().isEmpty()
                && report.passes(GateName.VERSION)
                && !report.passes(GateName.READY);
    }

    /** Sets the deadline of the wave, unless it has one. */
    static void begin(RolloutPass pass) {
        if (pass.current().deadlineAt() == null) {
            Duration patience = pass.input().spec().rollout().progressDeadline().duration();
            pass.change(next -> next.deadlineAt(pass.now().plus(patience)));
        }
    }

    static boolean isOver(RolloutPass pass) {
        Instant deadline = pass.current().deadlineAt();
        return deadline != null && pass.now().isAfter(deadline);
    }
}
