package io.timecoin.operator.rollout.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumTest {
    /** With five own masternodes and four members, the fifth is joining or has left, and has no vote. */
    @ParameterizedTest
    @CsvSource({"3, 3, 2", "4, 4, 3", "4, 5, 4", "30, 30, 20", "10, 5, 2", "10, 3, 0", "10, 1, 0"})
    void minAvailableCountsOnlyOwnVoters(int members, int own, int least) {
        assertThat(new Quorum(members).minAvailable(own)).isEqualTo(least);
    }
}
