package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.gates.Trial;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.pass.Action;
import io.timecoin.operator.rollout.pass.Budget;
import io.timecoin.operator.rollout.pass.EventReason;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import io.timecoin.operator.rollout.pass.WaitReason;
import io.timecoin.operator.rollout.plan.Planner;
import io.timecoin.operator.rollout.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Moves the masternodes to the target revision in waves, for a rollout or a rollback.
 *
 * <ol>
 *   <li>Without a wave, it plans the next one and records it in the status. Only a later reconcile, which finds it
 *       stored, acts on it. If no masternode is left, the final gate follows.
 *   <li>With a stored wave, it assigns the revision to the wave's masternodes, as far as the quorum allows.
 *   <li>Once all are assigned, it evaluates the gates. If they pass, the next wave or a {@link CanaryHold} begins.
 *   <li>The rollout fails on a permanent gate failure, an expired deadline, or a minute without a quorum.
 *   <li>A rollback switches to all at once when the chain halts.
 * </ol>
 *
 * <p>Each step is idempotent, and resumes from the status and the observation after an interruption.
 */
final class Waves {
    private Waves() {}

    static Transition look(RolloutPass pass) {
        if (Patience.hasLostQuorum(pass)) {
            return new Transition.Fail(Budget.words(pass.network()));
        }
        if (pass.isRollback()
                && pass.current().strategy() != RolloutStrategy.ALL_AT_ONCE
                && pass.input().isHalted()) {
            pass.change(next -> next.strategy(RolloutStrategy.ALL_AT_ONCE).upgrading(List.of()));
        }
        return pass.current().upgrading().isEmpty() ? new Transition.NextWave() : goOn(pass);
    }

    /** Plans the next wave and records it in the status. */
    static Transition next(RolloutPass pass) {
        List<List<String>> waves = Planner.plan(pass.network(), pass.target().id(), pass.limits());
        if (waves.isEmpty()) {
            return new Transition.ToFinalGate(false);
        }
        List<String> first = waves.getFirst();
        if (first.isEmpty()) {
            return waitForBudget(pass);
        }
        Optional<String> opening = MaintenanceWindow.opening(pass, pass.target().id());
        if (opening.isPresent()) {
            pass.change(next -> next.deadlineAt(null));
            return pass.waitFor(
                    "rollout.window, which opens " + opening.get(), WaitReason.OUTSIDE_WINDOW);
        }
        int wave = pass.current().wave() + 1;
        int last = pass.current().wave() + waves.size();
        pass.change(next ->
                next.wave(wave)
                        .waves(last)
                        .upgrading(first)
                        .passes(0)
                        .sampledAt(null)
                        .baseline(null)
                        .gates(List.of())
                        .waveStartedAt(pass.now())
                        .deadlineAt(null));
        pass.tell(
                EventReason.WAVE_STARTED,
                "wave %d of %d: %s to %s; %s"
                        .formatted(
                                wave,
                                last,
                                Words.few(first),
                                pass.target().image(),
                                Budget.words(pass.network())));
        return pass.waitFor("start of the wave with " + Words.few(first));
    }

    private static Transition goOn(RolloutPass pass) {
        String target = pass.target().id();
        List<Masternode> wave =
                pass.current().upgrading().stream()
                        .flatMap(name -> pass.network().find(name).stream())
                        .toList();
        List<Masternode> pending = wave.stream().filter(one -> !one.isAssigned(target)).toList();
        if (!pending.isEmpty()) {
            return assign(pass, pending);
        }
        wave.forEach(one -> unblock(pass, one, target));
        Transition next = judge(pass);
        CanaryHold.reason(pass).ifPresent(pass::waitReason);
        return next;
    }

    private static Transition assign(RolloutPass pass, List<Masternode> pending) {
        boolean protect =
                pass.current().strategy() != RolloutStrategy.ALL_AT_ONCE
                        && !pass.input().isHalted();
        List<Masternode> now = protect ? Budget.allowed(pass, pending) : pending;
        if (now.isEmpty()) {
            return Budget.isBlockDue(pass)
                    ? pass.waitFor("next block: then " + pending.getFirst().name())
                    : waitForBudget(pass);
        }
        String names = Words.few(now.stream().map(Masternode::name).toList());
        if (Patience.isOver(pass)) {
            return new Transition.Fail("version: " + names + " did not accept the revision");
        }
        Patience.begin(pass);
        String target = pass.target().id();
        now.forEach(
                one -> pass.act(new Action.Assign(one.name(), target, isToStopAtOnce(pass, one))));
        return pass.waitFor("restart of " + names);
    }

    /**
     * Whether to skip the graceful shutdown: the masternode is unresponsive, or all voters of the chain restart
     * together. A shared chain continues without this network, so there its voters shut down one at a time.
     */
    private static boolean isToStopAtOnce(RolloutPass pass, Masternode masternode) {
        Network network = pass.network();
        boolean isAll = network.hasWholeChain();
        return (isAll && pass.current().strategy() == RolloutStrategy.ALL_AT_ONCE)
                || network.hangs(masternode);
    }

    /** A Pod that is not ready can block its own replacement. */
    private static void unblock(RolloutPass pass, Masternode masternode, String target) {
        if (!masternode.ready()
                && !masternode.runs(target)
                && pass.network().waitsToStop(masternode).isEmpty()) {
            masternode
                    .instance()
                    .map(instance -> new Action.DeleteStuck(masternode.name(), instance.id()))
                    .ifPresent(pass::act);
        }
    }

    /** Evaluates the gates for the restarted masternodes. One that delays its shutdown has no deadline. */
    private static Transition judge(RolloutPass pass) {
        RolloutStatus wave = pass.current();
        List<String> waiting = waiting(pass);
        TreeSet<String> judged = new TreeSet<>(wave.upgrading());
        wave.excused().forEach(judged::remove);
        waiting.forEach(judged::remove);
        FinalGate.leaveOutSleepers(pass, judged);
        waiting.stream()
                .flatMap(name -> pass.network().find(name).stream())
                .filter(one -> isToStopAtOnce(pass, one))
                .forEach(one -> pass.act(new Action.Assign(one.name(), pass.target().id(), true)));
        if (judged.isEmpty() && !waiting.isEmpty()) {
            return waitForLeave(pass, waiting);
        }
        Trial ofWave = Patience.trial(pass, judged, false);
        // The last wave checks the whole network, so that the final gate can reuse its samples.
        Trial trial =
                waiting.isEmpty() && isLast(pass)
                        ? ofWave.widenedTo(FinalGate.judged(pass))
                        : ofWave;
        Sampling sampling = Patience.judge(pass, trial);
        if (!sampling.isPassed()) {
            return Patience.waitOrFail(pass, trial, sampling.report());
        }
        if (!waiting.isEmpty()) {
            return waitForLeave(pass, waiting);
        }
        Optional<Transition> held = CanaryHold.afterGates(pass, trial);
        if (held.isPresent()) {
            return held.get();
        }
        pass.change(next -> next.upgrading(List.of()).deadlineAt(null));
        pass.tell(
                EventReason.WAVE_PASSED,
                "wave %d of %d: all gates passed for %s%s"
                        .formatted(
                                wave.wave(),
                                wave.waves(),
                                Words.few(wave.upgrading()),
                                missed(wave)));
        return trial.judged().equals(FinalGate.judged(pass))
                ? new Transition.ToFinalGate(true)
                : new Transition.NextWave();
    }

    private static boolean isLast(RolloutPass pass) {
        return pass.network().masternodes(one -> !one.isAssigned(pass.target().id())).isEmpty();
    }

    /** The blocks gate measures again after a missed slot, so a wave can pass in spite of one. */
    private static String missed(RolloutStatus rollout) {
        return rollout.missedSlots() == 0
                ? ""
                : "; %s missed since the rollout began"
                        .formatted(Words.count(rollout.missedSlots(), "slot"));
    }

    /** Returns the masternodes of the wave that are delaying their shutdown and still sign. */
    private static List<String> waiting(RolloutPass pass) {
        String target = pass.target().id();
        return pass.current().upgrading().stream()
                .flatMap(name -> pass.network().find(name).stream())
                .filter(one -> !one.runs(target))
                .filter(one -> pass.network().waitsToStop(one).isPresent())
                .map(Masternode::name)
                .toList();
    }

    private static Transition waitForLeave(RolloutPass pass, List<String> waiting) {
        pass.change(next -> next.deadlineAt(null));
        String first = waiting.getFirst();
        String reason = pass.network().find(first).flatMap(pass.network()::waitsToStop).orElse("");
        return pass.waitFor("%s waits to stop %s".formatted(first, reason));
    }

    /**
     * Waits because the disruption budget is used up. The wait has a deadline only if an upgraded masternode is not
     * live; the failure of another one is not the revision's fault.
     */
    private static Transition waitForBudget(RolloutPass pass) {
        String target = pass.target().id();
        boolean ownFault =
                !pass.network()
                        .masternodes(one ->
                                one.isAssigned(target)
                                        && !one.asleep()
                                        && !pass.network().isLive(one)
                                        && !pass.current().excused().contains(one.name()))
                        .isEmpty();
        String words = Budget.words(pass.network());
        if (!ownFault) {
            pass.change(next -> next.deadlineAt(null));
        } else if (Patience.isOver(pass)) {
            return new Transition.Fail(words);
        } else {
            Patience.begin(pass);
        }
        return pass.waitFor(words);
    }
}
