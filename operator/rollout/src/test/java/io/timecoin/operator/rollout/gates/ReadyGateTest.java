package io.timecoin.operator.rollout.gates;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.network.Masternode;
import org.junit.jupiter.api.Test;

/** When the ready gate passes and fails, and what it reports (rollout-reference.md, Gates). */
class ReadyGateTest extends GateFixture {
    @Test
    void failsIfThePlatformReportsNotReady() {
        change(
                "gold-0",
                one ->
                        new Masternode(
                                one.name(),
                                one.pool(),
                                one.tier(),
                                one.assigned(),
                                one.instance(),
                                one.container(),
                                false,
                                one.zone(),
                                one.health()));

        assertFails("ready: gold-0 is not ready");
    }

    @Test
    void namesTheSidecarThatKeepsThePodUnready() {
        change("gold-0", one -> one.withUnreadySidecar("CrashLoopBackOff: container shipper"));

        assertFails("ready: gold-0 is not ready: CrashLoopBackOff: container shipper");
    }

    @Test
    void failsIfTheNodeIsNotSynced() {
        editStatus("gold-0", status -> status.put("synced", false));

        assertFails("ready: gold-0 is not synced at height " + height());
    }

    @Test
    void failsBeyondMaxHeightLag() {
        editStatus("gold-0", status -> status.withObject("/chain").put("height", height() - 1));
        assertThat(evaluate().isPassed()).isTrue();

        editStatus("gold-0", status -> status.withObject("/chain").put("height", height() - 2));
        assertFails("ready: gold-0 is 2 blocks behind height " + height() + ", expected at most 1");
    }
}
