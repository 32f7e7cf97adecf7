package io.timecoin.operator.rollout.gates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.ContainerState;
import org.junit.jupiter.api.Test;

/** When the handshakes gate passes and fails, and what it reports (rollout-reference.md, Gates). */
class HandshakesGateTest extends GateFixture {
    @Test
    void failsIfAPeerIsNotConnected() {
        disconnect("gold-0", "silver-0");

        assertFails("handshakes: gold-0: 2 of 3 peers, none with silver-0");
        assertBlames("gold-0");
    }

    @Test
    void failsOnADuplicateConnection() {
        editStatus("gold-0", status -> status.withArray("peers").add(status.withArray("peers").get(0).deepCopy()));

        assertFails("handshakes: gold-0: 2 connections with silver-0, expected 1");
    }

    @Test
    void matchesPeersByIdNotByName() {
        editStatus("gold-0", status -> status.withArray("peers").forEach(peer -> ((ObjectNode) peer).put("name", "?")));

        assertThat(evaluate().isPassed()).isTrue();
    }

    @Test
    void requiresNoConnectionToAMasternodeThatIsDown() {
        change("silver-0", one -> withContainer(withInstance(one, null), new ContainerState.Stopped("gone")));
        disconnect("gold-0", "silver-0");

        assertThat(evaluate().passes(GateName.HANDSHAKES)).isTrue();
    }

    @Test
    void failsIfAHandshakeFailedSinceTheBaseline() {
        editStatus("gold-0", status -> status.withObject("/handshakes").put("failed", 1));

        assertFails("handshakes: 1 of 4 failed since " + now.minusSeconds(10) + ", expected 100% to complete");
    }

    @Test
    void toleratesFailedHandshakesWithinMinSuccess() {
        spec = Networks.withRollout(spec, rollout -> rollout.withObject("/gates/handshakes").put("minSuccess", "75%"));
        editStatus("gold-0", status -> status.withObject("/handshakes").put("failed", 1));

        assertThat(evaluate().passes(GateName.HANDSHAKES)).isTrue();
    }

    @Test
    void ignoresHandshakesThatFailedWithUnknownPeers() {
        editStatus(
                "gold-0", status -> status.withObject("/handshakes").put("failed", 50).put("failedWithStrangers", 50));

        assertThat(evaluate().isPassed()).isTrue();
    }

    @Test
    void unknownPeersDoNotHideAFailedDialOfAMasternode() {
        editStatus(
                "gold-0", status -> status.withObject("/handshakes").put("failed", 51).put("failedWithStrangers", 50));

        assertFails("handshakes: 1 of 4 failed since " + now.minusSeconds(10) + ", expected 100% to complete");
    }
}
