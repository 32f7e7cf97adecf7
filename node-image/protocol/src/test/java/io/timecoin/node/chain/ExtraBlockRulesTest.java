package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.BlockVerdict.Invalid;
import io.timecoin.node.chain.BlockVerdict.Valid;
import io.timecoin.node.chain.BlockVerdict.Violation;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Membership;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which extra blocks are valid, on a chain with a slot every 15 s. */
class ExtraBlockRulesTest {
    private static final long FEES = 7_000;

    private Genesis genesis = genesis(RuleSet.NEWEST);
    private ChainState state = ChainState.genesis(genesis);

    @Test
    void twoFitBeforeTheSlotAndCreateNoCoin() {
        Hash outputs = state.utxo().digest();

        append(BlockKind.EXTRA);
        append(BlockKind.EXTRA);

        assertThat(state.timestamp()).isEqualTo(genesis.genesisTime() + 10);
        assertThat(state.utxo().digest()).isEqualTo(outputs);
        assertThat(append(BlockKind.SCHEDULED).header().timestamp()).isEqualTo(genesis.genesisTime() + 15);
    }

    @Test
    void oneCannotTakeTheSlot() {
        append(BlockKind.EXTRA);
        append(BlockKind.EXTRA);
        Block scheduled = build(BlockKind.SCHEDULED);

        assertThat(violation(new Block(scheduled.header(), scheduled.transactions(), List.of())))
                .isEqualTo(Violation.WRONG_REWARDS);
    }

    @ParameterizedTest
    @ValueSource(longs = {-5, -1, 1, 5})
    void itsTimestampIsExact(long seconds) {
        assertThat(violation(changed(build(BlockKind.EXTRA), seconds, 0))).isEqualTo(Violation.WRONG_TIMESTAMP);
    }

    @Test
    void itCarriesTheFeesOfItsParentToTheScheduledBlock() {
        append(BlockKind.EXTRA);
        state = new ChainState(state.height(), state.hash(), state.timestamp(), state.utxo(), FEES);

        assertThat(violation(changed(build(BlockKind.EXTRA), 0, -FEES))).isEqualTo(Violation.WRONG_BLOCK_REWARD);
        assertThat(append(BlockKind.EXTRA).header().blockReward()).isEqualTo(FEES);
        assertThat(append(BlockKind.SCHEDULED).header().blockReward()).isEqualTo(Rewards.perBlock(4) + FEES);
        assertThat(state.carriedFees()).isZero();
    }

    @Test
    void itPaysNobody() {
        Block extra = build(BlockKind.EXTRA);

        assertThat(
                        violation(
                                new Block(
                                        extra.header(),
                                        extra.transactions(),
                                        build(BlockKind.SCHEDULED).masternodeRewards())))
                .isEqualTo(Violation.WRONG_REWARDS);
    }

    @Test
    void theBlockThatActivatesThemIsAScheduledOne() {
        genesis = genesis(RuleSet.FOURTH);
        state = ChainState.genesis(genesis);

        assertThat(violation(build(BlockKind.EXTRA))).isEqualTo(Violation.WRONG_TIMESTAMP);
        assertThat(check(build(BlockKind.SCHEDULED))).isInstanceOf(Valid.class);
    }

    private static Genesis genesis(RuleSet rules) {
        Genesis four = TestGenesis.ofFour();
        return new Genesis(
                four.network(),
                four.type(),
                15,
                four.genesisTime(),
                four.admission(),
                rules,
                four.members(),
                four.allocations());
    }

    private Block build(BlockKind kind) {
        return BlockBuilder.next(
                genesis,
                state,
                Membership.genesis(genesis.memberSet()),
                kind,
                new BlockTerms(RuleSet.FIFTH),
                List.of(),
                0);
    }

    private static Block changed(Block block, long seconds, long reward) {
        BlockHeader right = block.header();
        return new Block(
                new BlockHeader(
                        right.version(),
                        right.height(),
                        right.previousHash(),
                        right.merkleRoot(),
                        right.timestamp() + seconds,
                        right.blockReward() + reward),
                block.transactions(),
                block.masternodeRewards());
    }

    private Block append(BlockKind kind) {
        Block block = build(kind);
        state = ((Valid) check(block)).after();
        return block;
    }

    private Violation violation(Block block) {
        return ((Invalid) check(block)).code();
    }

    private BlockVerdict check(Block block) {
        TransactionRules rules = new TransactionRules(genesis.type(), genesis.hash(), new Ed25519());
        return new BlockRules(genesis, rules.under(genesis.rules()))
                .check(state, Membership.genesis(genesis.memberSet()), block, _ -> Optional.empty(), _ -> false);
    }
}
