package io.timecoin.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockKind;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.core.UnconnectedNode;
import io.timecoin.node.finality.BlockContent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A block's hash covers only its header, and a faulty voter sends that header with other payments. */
class ForgedBodyTest extends OneHeight {
    private final UnconnectedNode builder = new UnconnectedNode();
    private final Block genuine =
            builder.chain.buildNext(
                    BlockKind.SCHEDULED, new BlockTerms(RuleSet.NEWEST), new BlockContent(List.of(), 0));
    private final Block forged = withPayment(0);

    @Override
    DueBlock due() {
        return new DueBlock(builder.chain.nextSlot(), BlockKind.SCHEDULED);
    }

    @Test
    void anHonestAnswerReplacesAForgedOneThatCameFirst() {
        HeightConsensus node = opened(fourth);
        timeout(node, 0, ConsensusTimeout.Kind.PROPOSE);
        List.of(leader, second, third).forEach(voter -> prevote(node, 0, Optional.of(genuine), voter));
        node.step(new ConsensusEvent.BlockFetched(forged));

        assertThat(node.step(new ConsensusEvent.BlockFetched(genuine)))
                .containsExactly(new ConsensusEffect.CheckBlock(genuine));
        assertThat(node.step(new ConsensusEvent.BlockFetched(genuine))).isEmpty();
    }

    @Test
    void anHonestProposalReplacesAForgedOneThatWasFoundInvalid() {
        HeightConsensus node = opened(fourth);
        propose(node, 0, forged, new Validity.Invalid("its transactions do not match"));
        nextRoundOnNil(node, 0);

        assertThat(votes(propose(node, 1, genuine)))
                .containsExactly(TestNetwork.prevote(context, 1, Optional.of(genuine), fourth));
        assertThat(node.block(genuine.hash())).contains(genuine);
    }

    @Test
    void aForgedBodyReplacesNothing() {
        for (Block held : List.of(genuine, withPayment(1))) {
            HeightConsensus node = opened(fourth);
            receive(node, network.proposal(context, 0, held));

            assertThat(node.step(new ConsensusEvent.BlockFetched(forged))).isEmpty();
            assertThat(node.block(held.hash())).contains(held);
        }
    }

    @Test
    void aLateVerdictOnAnotherBodyIsIgnored() {
        HeightConsensus node = opened(fourth);
        receive(node, network.proposal(context, 0, forged));

        assertThat(checked(node, genuine)).isEmpty();
    }

    @Test
    void aForgedAnswerDoesNotOverwriteARequestedBlockThatTheNodeHasBuiltMeanwhile() {
        HeightConsensus node = opened(leader);
        certified(node, certificate(genuine, second, third, fourth));
        node.step(new ConsensusEvent.BlockBuilt(genuine));
        checked(node, genuine);

        node.step(new ConsensusEvent.BlockFetched(forged));

        assertThat(node.decision().orElseThrow().block()).isEqualTo(genuine);
    }

    @Test
    void aResentBodyIsNotValidatedAgain() {
        HeightConsensus node = opened(fourth);
        receive(node, network.proposal(context, 0, genuine));

        assertThat(receive(node, network.proposal(context, 0, genuine))).isEmpty();
    }

    private Block withPayment(int coin) {
        return new Block(
                genuine.header(),
                Stream.concat(genuine.transactions().stream(), Stream.of(builder.payment(coin))).toList(),
                genuine.masternodeRewards());
    }
}
