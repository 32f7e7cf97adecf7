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
 * The gates over the whole network, when nobody is left to upgrade or to take back:
 *
 * <ol>
 *   <li>Someone has lost the revision meanwhile: back to the waves.
 *   <li>Judge all but the excused. Failed: as for a wave.
 *   <li>Passed, but an excused masternode is not back: wait for it without a deadline; only the end is held up.
 *   <li>Passed: the revision is the stable one, or the network is back at it.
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

    /** Those whom the final gate judges. */
    static NavigableSet<String> judged(RolloutPass pass) {
        NavigableSet<String> judged = new TreeSet<>();
        pass.network().masternodes().stream().map(Masternode::name).forEach(judged::add);
        pass.current().excused().forEach(judged::remove);
        leaveOutSleepers(pass, judged);
        return judged;
    }

    /** Nobody waits for those that people have put to sleep. */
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

    /** What is wrong with the first excused masternode that is not back. */
    private static Optional<String> missing(RolloutPass pass) {
        TreeSet<String> excused = new TreeSet<>(pass.current().excused());
        leaveOutSleepers(pass, excused);
        return Gates.judge(
                        Patience.trial(pass, excused, true).withoutBaseline(),
                        EnumSet.of(GateName.VERSION, GateName.READY, GateName.HANDSHAKES))
                .problem();
    }
}
