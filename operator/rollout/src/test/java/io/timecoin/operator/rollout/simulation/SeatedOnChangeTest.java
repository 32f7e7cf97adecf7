package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import org.junit.jupiter.api.Test;

/** The gates ask less of a standby than of a voter, so what it has passed before it was seated proves too little. */
class SeatedOnChangeTest {
    @Test
    void aStandbyThatApprovesNothingFailsTheChangeOnceSeatedAndBeforeItSpreads() {
        TimeNetworkSpec spec =
                Networks.withRollout(
                        ObservedRollout.withDefaults(ScalingTest.admitting("Free"), "90s"),
                        rollout -> rollout.withObject("/gates/blocks").put("when", "Final"));
        ObservedRollout rollout = new ObservedRollout(spec);
        rollout.network.admitMasternodes();
        rollout.network.seats.byMotion = true;

        rollout.scenario.apply(
                Networks.edit(
                        Networks.withImage(spec, ObservedRollout.NEXT),
                        tree -> tree.withObject("/masternodes/0").put("name", "main")),
                Behaviour.NEVER_APPROVES);

        assertThat(rollout.toEnd()).isEqualTo(RolloutStep.ROLLED_BACK);
        assertThat(rollout.mostChanged()).isEqualTo(1);
    }
}
