package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.status.GateBaseline;
import org.junit.jupiter.api.Test;

/** When the stability gate passes and fails, and what it reports (rollout-reference.md, Gates). */
class StabilityGateTest extends GateFixture {
    @Test
    void failsIfAConnectionIsYoungerThanStableFor() {
        peer("gold-0", peer -> peer.put("connectedSeconds", 3.9));

        assertFails("stability: gold-0: connected with silver-0 for 3.9s, expected 4.0s");
    }

    @Test
    void failsOnAMissedPong() {
        peer("gold-0", peer -> peer.put("missedPongs", 1));

        assertFails("stability: gold-0: 1 pong missed from silver-0");
    }

    @Test
    void failsUntilEachPeerHasSentAPong() {
        peer("gold-0", peer -> peer.put("pongs", 0));

        assertFails("stability: gold-0: no pong from silver-0 yet");
    }

    @Test
    void failsIfTheBaselineIsYoungerThanStableFor() {
        baseline = baseline.map(from -> new GateBaseline(now.minusSeconds(3), from.height(), 0, 0, 0));

        assertFails("stability: undisturbed for 3.0s, expected 4.0s");
    }
}
