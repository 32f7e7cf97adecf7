package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.consensus.ConsensusTimeout.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A round whose leader is down neither waits for a timeout nor doubles it. */
class AbsentLeaderTest extends OneHeight {
    @Test
    void anAbsentLeaderIsAnsweredWithNilAtOnce() {
        assertThat(votes(absent(opened(fourth), 0)))
                .singleElement()
                .satisfies(vote -> assertThat(vote.block()).isEmpty());
    }

    @Test
    void aLeaderThatWasHeardAtThisHeightIsWaitedFor() {
        HeightConsensus node = opened(fourth);
        receive(node, network.proposal(context, 0, block));

        assertThat(absent(node, 0)).isEmpty();
    }

    @Test
    void inTheSecondTurnEveryLeaderIsWaitedFor() {
        HeightConsensus node = opened(fourth);
        skipTo(node, 4);

        assertThat(node.view().leader()).isEqualTo(leader.publicKey());
        assertThat(absent(node, 4)).isEmpty();
        assertThat(votes(timeout(node, 4, Kind.PROPOSE))).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 600", "2, 1200", "4, 4800", "5, 8000"})
    void onlyRoundsWhoseLeaderWasThereDoubleTheTimeout(int round, long millis) {
        assertThat(skipTo(opened(fourth), round))
                .contains(
                        new ConsensusEffect.Arm(
                                new ConsensusTimeout(context.height(), round, Kind.PROPOSE),
                                Duration.ofMillis(millis)));
    }

    /** Two other members are already in that round, and the first leader stays silent. */
    private List<ConsensusEffect> skipTo(HeightConsensus node, int round) {
        prevote(node, round, Optional.empty(), second);
        return prevote(node, round, Optional.empty(), third);
    }

    private static List<ConsensusEffect> absent(HeightConsensus node, int round) {
        return node.step(new ConsensusEvent.LeaderAbsent(round));
    }
}
