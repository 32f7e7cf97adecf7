package io.timecoin.operator.rollout.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.spec.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The handover of other owners' voters, as a former voter of release 1.0.0 reports it. */
class HandoverProgressTest {
    private static final Instant NOW = Instant.parse("2026-11-01T00:01:00Z");

    private static final String STATUS =
            """
            {"version":"1.0.0","network":"Testnet","nodeId":"former",
             "payments":{"approves":false,"reason":"follows the chain"},
             "consensus":{"members":[
               {"nodeId":"a","lastApproval":"2026-11-01T00:00:10Z"},
               {"nodeId":"b","lastApproval":"2026-11-01T00:00:30Z"},
               {"nodeId":"c"}]}}
            """;

    @Test
    void onlyApprovalsAfterTheDepartureCount() {
        assertThat(since(Optional.of(NOW.minusSeconds(55)))).isEqualTo(new HandoverProgress(2, 2));
        assertThat(since(Optional.of(NOW.minusSeconds(40)))).isEqualTo(new HandoverProgress(1, 2));
        assertThat(since(Optional.empty())).isEqualTo(new HandoverProgress(0, 2));
    }

    private static HandoverProgress since(Optional<Instant> departure) {
        Masternode former =
                new Masternode(
                        "free-0",
                        "free",
                        Tier.FREE,
                        Optional.of("revision"),
                        Optional.of(new Instance("pod", "revision", Instant.EPOCH, 0)),
                        new ContainerState.Running(),
                        true,
                        Optional.empty(),
                        Health.fromResponse(STATUS, NOW, "pod"));
        return HandoverProgress.of(Network.of(new Observation(List.of(former), NOW), NOW), departure).orElseThrow();
    }
}
