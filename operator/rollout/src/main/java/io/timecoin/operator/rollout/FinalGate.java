package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.gates.Sampling;
import io.timecoin.operator.rollout.gates.Trial;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.pass.Budget;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import io.timecoin.operator.rollout.pass.WaitReason;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Evaluates the gates over the whole network after the last wave of a rollout or rollback.
 *
 * <ol>
 *   <li>If a masternode no longer has the target revision, the waves resume.
 *   <li>All masternodes except the excused ones are checked. A failure is handled as in a wave.
 *   <li>If the gates pass but an excused masternode is still down, completion waits for it without a deadline.
 *   <li>Otherwise the rollout or rollback succeeds.
 * </ol>
 */
final class FinalGate {

    private FinalGate() {}

    static Transition enter(RolloutPass pass, boolean keepSamples) {
        Duration patience = Gates.usualWait(pass.input().spec(), true).plus(Patience.FINAL_MARGIN);
        RolloutStep step =
                pass.isRollback() ? RolloutStep.FINAL_GATE_OF_ROLLBACK : RolloutStep.FINAL_GATE;
        int waves = pass.current().wave();
        pass.change(next ->
                next.step(step)
                        .waves(waves)
                        .upgrading(List.of())
                        .deadlineAt(pass.now().plus(patience)));
        if (keepSamples) {
            return new Transition.Look();
        }
        pass.change(next -> next.passes(0).sampledAt(null).baseline(null).gates(List.of()));
        return pass.waitFor("gates of the whole network");
    }

    /** Returns the names of the masternodes that the final gate checks. */
    static NavigableSet<String> judged(RolloutPass pass) {
        NavigableSet<String> judged = new TreeSet<>();
        pass.network().masternodes().stream().map(Masternode::name).forEach(judged::add);
        pass.current().excused().forEach(judged::remove);
        leaveOutSleepers(pass, judged);
        return judged;
    }

    static void leaveOutSleepers(RolloutPass pass, Set<String> names) {
        pass.network().masternodes(Masternode::asleep).stream()
                .map(Masternode::name)
                .forEach(names::remove);
    }

    static Transition look(RolloutPass pass) {
        String target = pass.target().id();
        if (Patience.hasLostQuorum(pass)) {
            return new Transition.Fail(Budget.words(pass.network()));
        }
        if (!pass.network().masternodes(one -> !one.isAssigned(target)).isEmpty()) {
            RolloutStep step = pass.isRollback() ? RolloutStep.ROLLING_BACK : RolloutStep.UPGRADING;
            pass.change(next -> next.step(step).deadlineAt(null));
            return new Transition.NextWave();
        }
        Trial trial = Patience.trial(pass, judged(pass), true);
        Sampling sampling = Patience.judge(pass, trial);
        if (!sampling.isPassed()) {
            return Patience.waitOrFail(pass, trial, sampling.report());
        }
        Optional<String> missing = pass.isRollback() ? Optional.empty() : missing(pass);
        if (missing.isEmpty()) {
            return new Transition.Succeed();
        }
        pass.change(next -> next.deadlineAt(null));
        return pass.waitFor("masternodes down: " + missing.get(), WaitReason.MASTERNODES_DOWN);
    }

    /** Returns the first problem of the excused masternodes; empty once all are back. */
    private static Optional<String> missing(RolloutPass pass) {
        TreeSet<String> excused = new TreeSet<>(pass.current().excused());
        leaveOutSleepers(pass, excused);
        return Gates.judge(
                        Patience.trial(pass, excused, true).withoutBaseline(),
                        EnumSet.of(GateName.VERSION, GateName.READY, GateName.HANDSHAKES))
                .problem();
    }
}
