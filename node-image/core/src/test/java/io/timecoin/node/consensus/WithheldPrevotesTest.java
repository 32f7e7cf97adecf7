package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.consensus.ConsensusTimeout.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The leader of round 0 is faulty: in round 1, it prevotes the block for some nodes and nil for others. */
class WithheldPrevotesTest extends OneHeight {
    @Test
    void aLockedNodeResendsTheQuorumToVotersThatHaveNotPrecommittedTheBlock() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.of(block), second);
        prevote(node, 1, Optional.of(block), leader);
        precommit(node, 1, Optional.of(block), second);

        List<ConsensusEffect> effects = timeout(node, 0, Kind.RESEND);

        assertThat(sentTo(third, effects))
                .contains(TestNetwork.prevote(context, 1, Optional.of(block), leader));
        assertThat(sentTo(second, effects)).isEmpty();
    }

    @Test
    void aConflictingPrevoteCompletesAQuorum() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.empty(), leader);
        prevote(node, 1, Optional.of(block), second);

        List<ConsensusEffect> effects = prevote(node, 1, Optional.of(block), leader);

        assertThat(votes(effects))
                .containsExactly(TestNetwork.precommit(context, 1, Optional.of(block), fourth));
        assertThat(evidence(effects)).hasSize(1);
    }

    @Test
    void aConflictingPrevoteIsNotKeptWithoutAnHonestWitness() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.empty(), leader);
        prevote(node, 1, Optional.of(block), leader);

        assertThat(votes(prevote(node, 1, Optional.of(block), second))).isEmpty();
    }

    @Test
    void aConflictingPrecommitCompletesNoQuorum() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.of(block), second);
        prevote(node, 1, Optional.of(block), third);
        precommit(node, 1, Optional.empty(), leader);
        precommit(node, 1, Optional.of(block), second);

        precommit(node, 1, Optional.of(block), leader);

        assertThat(node.certificate()).isEmpty();
    }

    @Test
    void aConflictingPrevoteForNilCompletesNoQuorum() {
        HeightConsensus node = inRoundOne();
        prevote(node, 1, Optional.of(block), leader);
        prevote(node, 1, Optional.empty(), second);
        prevote(node, 1, Optional.empty(), third);

        assertThat(votes(prevote(node, 1, Optional.empty(), leader))).isEmpty();
    }

    /** Returns a node that has prevoted the block in round 1. */
    private HeightConsensus inRoundOne() {
        HeightConsensus node = opened(fourth);
        nextRoundOnNil(node, 0);
        propose(node, 1, block);
        return node;
    }
}
