package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An image may have any tag, but a version tag must match the version that its nodes report (FailureTest). */
class TagTest {
    @ParameterizedTest
    @ValueSource(strings = {"stable", "a1b2c3d"})
    void reportedVersionCountsIfTheTagIsNotAVersion(String tag) {
        Scenario scenario = Scenario.running(Networks.spec(Networks.FOUR));

        scenario.upgrade("mirror.example/time-node:" + tag, Behaviour.WRONG_VERSION).runUntil(RolloutStep.COMPLETE);
        scenario.tick();

        assertThat(scenario.status().version()).isEqualTo("0.9.9");
        assertThat(FailureTest.condition(scenario, "VersionsMatch").getStatus()).isEqualTo("True");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ":0.9.9-corp.1",
                ":0.9",
                "@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
            })
    void anImageMayBeRetaggedOrNamedByItsDigest(String reference) {
        Scenario scenario = Scenario.running(Networks.spec(Networks.FOUR));

        scenario.upgrade("mirror.example/time-node" + reference, Behaviour.WRONG_VERSION)
                .runUntil(RolloutStep.COMPLETE);

        assertThat(scenario.status().version()).isEqualTo("0.9.9");
    }
}
