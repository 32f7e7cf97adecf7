package io.timecoin.operator.rollout;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.gates.Gates;
import io.timecoin.operator.rollout.gates.Trial;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.pass.Transition;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Completes a failed first start or rollback once the network has become healthy, without restarting anything. An
 * upgrade that was paused or rolled back needs manual action.
 */
final class Recovery {

    private Recovery() {}

    /** Returns a successful end for the failed rollout if every gate now passes for the whole network. */
    static Optional<Transition> of(RolloutPass pass) {
        return pass.standing()
                .filter(rollout -> rollout.step() == RolloutStep.FAILED || pass.stable().isEmpty())
                .flatMap(rollout -> of(pass, rollout));
    }

    private static Optional<Transition> of(RolloutPass pass, RolloutStatus failed) {
        Revision target =
                pass.stable().orElseGet(() -> Revision.of(failed.revision(), failed.image()));
        if (!isHealthy(pass, target)) {
            return Optional.empty();
        }
        RolloutStep step =
                target.id().equals(failed.revision())
                        ? RolloutStep.FINAL_GATE
                        : RolloutStep.FINAL_GATE_OF_ROLLBACK;
        pass.change(next -> next.step(step));
        return Optional.of(new Transition.Succeed());
    }

    private static boolean isHealthy(RolloutPass pass, Revision target) {
        Set<String> awake =
                pass.network().masternodes(one -> !one.asleep()).stream()
                        .map(Masternode::name)
                        .collect(Collectors.toSet());
        Trial trial =
                new Trial(
                        pass.input().spec(),
                        pass.network(),
                        target,
                        awake,
                        true,
                        true,
                        Optional.empty(),
                        pass.now());
        return pass.network().masternodes(one -> !one.isAssigned(target.id())).isEmpty()
                && Gates.judge(trial.inRetrospect()).isPassed();
    }
}
