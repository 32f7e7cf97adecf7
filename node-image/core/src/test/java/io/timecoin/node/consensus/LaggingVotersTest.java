package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaggingVotersTest {
    private final TestNetwork network = new TestNetwork(100);
    private final List<PublicKey> keys = network.signers.stream().map(Signer::publicKey).toList();

    @Test
    void inALargeSetEveryThirteenthResendServesOneVoterAndEachGetsItsTurn() {
        List<Vote> entry =
                network.signers.subList(1, 68).stream()
                        .map(voter -> TestNetwork.precommit(network.first(), 0, Optional.empty(), voter))
                        .toList();
        Set<PublicKey> arrived = Set.copyOf(keys.subList(0, 30));
        LaggingVoters lagging = new LaggingVoters(network.first().members());
        Set<PublicKey> served = new HashSet<>();

        for (int turn = 0; turn < 70; turn++) {
            List<ConsensusEffect> sends =
                    IntStream.range(0, 13)
                            .boxed()
                            .flatMap(_ -> lagging.sendVotes(keys.getFirst(), entry, arrived).stream())
                            .toList();
            assertThat(sends).hasSameSizeAs(entry);
            sends.forEach(send -> served.add(((ConsensusEffect.Send) send).to()));
        }

        assertThat(served).containsExactlyInAnyOrderElementsOf(keys.subList(30, 100));
    }
}
