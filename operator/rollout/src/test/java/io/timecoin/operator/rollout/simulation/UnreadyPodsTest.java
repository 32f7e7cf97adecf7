package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.Rollout;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.status.UnhealthyConditions;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** What the status says about Pods whose nodes run, but serve no clients. */
class UnreadyPodsTest {
    private static final String CRASH = "CrashLoopBackOff: container shipper";

    private final Scenario scenario = Scenario.running(Networks.spec(Networks.FOUR));

    @Test
    void oneFailingSidecarDegradesTheNetwork() {
        TimeNetworkStatus status = withFailingSidecars(one -> one.name().equals("gold-0"));

        assertThat(UnhealthyConditions.of(status))
                .extracting(Condition::getType, Condition::getReason, Condition::getMessage)
                .containsExactly(
                        tuple("Degraded", "SidecarNotReady", "running but not ready: gold-0; gold-0: " + CRASH));
        assertThat(ConditionType.STALLED.findIn(status)).isEmpty();
    }

    @Test
    void aNetworkWithoutAReadyPodIsNotReady() {
        TimeNetworkStatus status = withFailingSidecars(_ -> true);

        assertThat(ConditionType.READY.isTrueIn(status)).isFalse();
        assertThat(List.of(ConditionType.READY, ConditionType.DEGRADED, ConditionType.STALLED))
                .map(type -> type.findIn(status).orElseThrow())
                .allSatisfy(condition -> {
                    assertThat(condition.getReason()).isEqualTo("NoReadyPod");
                    assertThat(condition.getMessage()).contains("the RPC Service has no endpoint", CRASH);
                });
    }

    private TimeNetworkStatus withFailingSidecars(Predicate<Masternode> isAffected) {
        Observation seen = scenario.network.observe();
        List<Masternode> all =
                seen.masternodes().stream()
                        .map(one -> isAffected.test(one) ? one.withUnreadySidecar(CRASH) : one)
                        .toList();
        return Rollout.decide(
                        scenario.resource(),
                        new Observation(all, seen.registrations(), seen.at()),
                        scenario.status(),
                        scenario.network.now())
                .status();
    }
}
