package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Outsider;
import io.timecoin.operator.rollout.pass.Budget;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import io.timecoin.operator.rollout.pass.WaitReason;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;

/**
 * Handles the upgrade of a chain that halted because voters outside the rollout are gone. No image can restore block
 * production, so the gates that need blocks cannot validate this one.
 *
 * <ol>
 *   <li>Once the masternodes run the new revision, the rollout waits for a quorum without a deadline.
 *   <li>A recovery completes it, because the old image may not be able to follow the recovered chain.
 * </ol>
 */
final class HaltedUpgrade {

    private HaltedUpgrade() {}

    /** Returns the transition that overrides the gates; empty if they decide as usual. */
    static Optional<Transition> look(RolloutPass pass) {
        if (pass.isRollback()
                || pass.stable().isEmpty()
                || pass.current().strategy() != RolloutStrategy.ALL_AT_ONCE
                || !runsEverywhere(pass)) {
            return Optional.empty();
        }
        if (isRecovered(pass)) {
            return Optional.of(new Transition.Succeed());
        }
        if (!wasHalted(pass) || !lacksVoters(pass.network())) {
            return Optional.empty();
        }
        pass.change(next -> next.deadlineAt(null));
        return Optional.of(pass.waitFor(Budget.advice(pass.network()), WaitReason.QUORUM_LOST));
    }

    private static boolean runsEverywhere(RolloutPass pass) {
        return Gates.judge(
                        Patience.trial(pass, FinalGate.judged(pass), false),
                        EnumSet.of(GateName.VERSION))
                .isPassed();
    }

    /** Whether the spec accepts a pending recovery, or the chain follows a rule set that the old image lacks. */
    private static boolean isRecovered(RolloutPass pass) {
        return pass.input().spec().acceptedRecoveries().stream()
                        .anyMatch(id ->
                                RecoveryId.parse(id).height() > pass.network().height()
                                        && wasHalted(pass))
                || pass.stable()
                        .flatMap(stable ->
                                KnownRules.refusal(pass.input().previous(), stable.image()))
                        .isPresent();
    }

    /** Whether the quorum was lost before any masternode restarted, and has not been back since. */
    private static boolean wasHalted(RolloutPass pass) {
        Instant lost = pass.input().chain().status().quorumLostSince();
        Instant restarted = pass.current().waveStartedAt();
        return lost != null && restarted != null && !lost.isAfter(restarted);
    }

    /** Whether there would be no quorum even if every voter of the rollout were live. */
    private static boolean lacksVoters(Network network) {
        long others = network.outsiders().stream().filter(Outsider::live).count();
        return network.masternodes(network::isCounted).size() + others < network.quorum().votes();
    }
}
