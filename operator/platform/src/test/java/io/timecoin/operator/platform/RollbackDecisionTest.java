package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.RulesStatus;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.RollbackDecision.Accepted;
import io.timecoin.operator.platform.RollbackDecision.Refused;
import io.timecoin.operator.platform.RollbackDecision.SpecEffect;
import io.timecoin.operator.rollout.network.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RollbackDecisionTest {
    private static final TimeNetworkSpec STABLE = spec("node:2", "info");
    private static final TimeNetworkSpec OTHER_IMAGE = spec("node:3", "info");
    private static final TimeNetworkSpec OTHER_SETTING = spec("node:2", "debug");
    private static final TimeNetworkSpec BOTH = spec("node:3", "debug");

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"COMPLETE", "ROLLED_BACK"})
    void aRolloutIsAbortedAndTheImageRevertedOnlyIfNothingElseChanged(RolloutStep step) {
        assertThat(RollbackDecision.of(OTHER_IMAGE, status(OTHER_IMAGE, step)))
                .isEqualTo(aborts(OTHER_IMAGE, SpecEffect.SET_IMAGE));
        assertThat(RollbackDecision.of(OTHER_SETTING, status(OTHER_SETTING, step)))
                .isEqualTo(aborts(OTHER_SETTING, SpecEffect.KEEPS_CHANGE));
        assertThat(RollbackDecision.of(BOTH, status(BOTH, step))).isEqualTo(aborts(BOTH, SpecEffect.KEEPS_CHANGE));
        assertThat(RollbackDecision.of(STABLE, status(BOTH, step))).isEqualTo(aborts(BOTH, SpecEffect.ALREADY_STABLE));
    }

    @ParameterizedTest
    @EnumSource(names = {"UPGRADING", "FINAL_GATE", "FAILED"})
    void theReturnToTheStableRevisionIsNeitherAbortedNorPassed(RolloutStep step) {
        assertThat(RollbackDecision.of(STABLE, status(STABLE, step)))
                .isEqualTo(new Accepted("node:2", Optional.empty(), SpecEffect.ALREADY_STABLE));
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPLETE", "ROLLED_BACK"})
    void withNothingToAbortOnlyAChangeOfTheImageAloneIsReverted(RolloutStep step) {
        assertThat(RollbackDecision.of(OTHER_IMAGE, status(OTHER_IMAGE, step)))
                .isEqualTo(new Accepted("node:2", Optional.empty(), SpecEffect.SET_IMAGE));
        assertThat(RollbackDecision.of(OTHER_SETTING, status(OTHER_SETTING, step)))
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.reason()).contains("the spec still holds"));
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPLETE", "ROLLED_BACK", "PAUSED"})
    void withNoChangePendingItReturnsToThePreviousImageThatCompleted(RolloutStep last) {
        TimeNetworkStatus settled = status(BOTH, last).toBuilder().failedRevision(null).build();

        assertThat(RollbackDecision.of(STABLE, settled))
                .isEqualTo(new Accepted("node:1", Optional.empty(), SpecEffect.SET_IMAGE));
    }

    @Test
    void aFirstStartHasNothingToReturnTo() {
        TimeNetworkStatus first =
                status(STABLE, RolloutStep.UPGRADING).toBuilder().stable(null).history(List.of()).build();

        assertThat(RollbackDecision.of(STABLE, first))
                .isInstanceOfSatisfying(Refused.class, refused -> assertThat(refused.hasTarget()).isFalse());
    }

    @ParameterizedTest
    @EnumSource(names = {"UPGRADING", "ROLLED_BACK"})
    void aStableImageThatLacksTheRulesInForceIsRefused(RolloutStep step) {
        ChainStatus chain =
                ChainStatus.ofHead(1, null, null, null, 4, 3, null, 0)
                        .withMasternodes(4, 0, List.of(), new RulesStatus(3, null, List.of(), List.of()));
        TimeNetworkStatus status = status(OTHER_IMAGE, step).toBuilder().chain(chain).build();

        assertThat(RollbackDecision.of(OTHER_IMAGE, status))
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.reason()).contains("rule sets up to 2"));
    }

    private static Accepted aborts(TimeNetworkSpec rolledOut, SpecEffect effect) {
        return new Accepted("node:2", Optional.of(Revision.of(rolledOut).id()), effect);
    }

    private static TimeNetworkStatus status(TimeNetworkSpec rolledOut, RolloutStep step) {
        String revision = Revision.of(rolledOut).id();
        boolean hasFailed = List.of(RolloutStep.PAUSED, RolloutStep.FAILED, RolloutStep.ROLLED_BACK).contains(step);
        return TimeNetworkStatus.builder()
                .stable(new StableRevision(Revision.of(STABLE).id(), STABLE.image(), Map.of()))
                .rollout(RolloutStatus.builder(revision, rolledOut.image(), step, Instant.EPOCH).build())
                .failedRevision(hasFailed ? revision : null)
                .history(
                        List.of(
                                record("node:2", RolloutOutcome.COMPLETE),
                                record("node:9", RolloutOutcome.FAILED),
                                record("node:1", RolloutOutcome.COMPLETE)))
                .build();
    }

    private static RolloutRecord record(String image, RolloutOutcome outcome) {
        return new RolloutRecord("revision", image, outcome, null, null, null, 1, 0, 2);
    }

    private static TimeNetworkSpec spec(String image, String level) {
        String manifest =
                """
                apiVersion: time-coin.io/v1alpha1
                kind: TimeNetwork
                metadata: {name: testnet}
                spec:
                  image: %s
                  chain: {network: Testnet}
                  masternodes:
                  - {name: free, tier: Free, replicas: 4, env: [{name: TIME_LOG_LEVEL, value: %s}]}
                """
                        .formatted(image, level);
        return TimeNetworkCodec.parse(manifest).getSpec();
    }
}
