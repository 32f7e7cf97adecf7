package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.chain.Block;
import io.timecoin.node.consensus.ConsensusRecord.ValidBlock;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a large set, the traffic for a lock of an earlier round is bounded. */
class PrevoteGossipTest {
    private static final int VOTERS = 33;
    private static final int TURNS = (VOTERS - 1) / Rotation.VOTERS_PER_TURN;

    private final TestNetwork network = new TestNetwork(VOTERS);
    private final HeightContext context = network.first();
    private final Optional<Block> block = Optional.of(TestNetwork.block(context, "a"));
    private final HeightVotes votes = new HeightVotes(context.members().honestWitness());
    private final PrevoteGossip gossip = new PrevoteGossip(context, votes);
    private final Signer self = network.leader(context, 3);

    @ParameterizedTest(name = "{0} locked")
    @CsvSource({"8, 4", "9, 1"})
    void aFewLockedVotersTellTheLeaderInEveryResendAndManyTakeTurns(int locked, int sends) {
        lock(locked);
        Optional<ValidBlock> valid =
                block.map(
                        prevoted -> new ValidBlock(0, prevoted, List.of(TestNetwork.prevote(context, 0, block, self))));

        assertThat(IntStream.range(0, TURNS).mapToObj(_ -> gossip.resend(self.publicKey(), 1, valid)))
                .filteredOn(effects -> !effects.isEmpty())
                .hasSize(sends);
    }

    @Test
    void theLeaderAsksALoneLockedVoterEveryTimeAndTheOthersInTurn() {
        lock(1);
        Set<PublicKey> asked = new HashSet<>();

        for (int turn = 0; turn < TURNS; turn++) {
            gossip.resend(context.leader(2), 1, Optional.empty());
            assertThat(gossip.sources(0)).contains(self.publicKey()).hasSizeLessThan(VOTERS / 2);
            asked.addAll(gossip.sources(0));
        }

        assertThat(asked).hasSize(VOTERS);
    }

    /** Has this node and the leaders after it precommit the block in round 0. */
    private void lock(int voters) {
        for (int i = 0; i < voters; i++) {
            votes.add(Verified.trusted(TestNetwork.precommit(context, 0, block, network.leader(context, 3 + i))));
        }
    }
}
