package io.timecoin.operator.rollout.gates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The gates together (rollout-reference.md, Gates). */
class GatesTest extends GateFixture {
    @Test
    void healthyNetworkPassesEveryGate() {
        assertThat(evaluate().isPassed()).isTrue();
        assertThat(evaluate().problem()).isEmpty();
    }
}
