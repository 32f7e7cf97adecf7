package io.timecoin.operator.rollout.gates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When the agreement gate passes and fails, and what it reports (rollout-reference.md, Gates). */
class AgreementGateTest extends GateFixture {
    @Test
    void failsPermanentlyOnAFork() {
        editStatus("silver-0", status -> recent(status).put("hash", "another-block"));

        assertFailsPermanently(
                "agreement: fork at height %d: gold-0 has block block-%s, silver-0 has another-"
                        .formatted(height(), Long.toString(height()).substring(0, 2)));
        assertBlames("gold-0", "silver-0");
    }

    @Test
    void failsTemporarilyIfUtxoSetsDiffer() {
        editStatus("silver-0", status -> recent(status).put("utxo", "other"));

        assertFails("agreement: UTXO sets of gold-0 and silver-0 differ at height " + height());
        assertThat(evaluate().permanentFailure()).isEmpty();
    }

    @Test
    void isUnknownWithoutACommonHeight() {
        editStatus("silver-0", status -> status.withObject("/chain").putArray("recent"));

        assertThat(evaluate().problem()).contains("agreement: no height that all masternodes show");
        assertThat(evaluate().isOnlyUnknown()).isTrue();
    }
}
