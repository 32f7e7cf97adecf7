package io.timecoin.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.BlockVerdict.Invalid;
import io.timecoin.node.chain.BlockVerdict.Valid;
import io.timecoin.node.chain.BlockVerdict.Violation;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BlockRulesTest {
    private static final Genesis GENESIS = TestGenesis.ofFour();
    private static final MemberSet MEMBERS = GENESIS.memberSet();
    private static final ChainState STATE = ChainState.genesis(GENESIS);
    private static final Ed25519 SIGNATURES = new Ed25519();
    private static final BlockRules RULES =
            new BlockRules(GENESIS, new TransactionRules(GENESIS.type(), GENESIS.hash(), SIGNATURES));
    private static final Block NEXT = BlockBuilder.next(GENESIS, STATE, MEMBERS);

    @Test
    void aBuiltBlockIsValidAndBecomesTheTip() {
        Valid valid = (Valid) check(NEXT);

        assertThat(valid.after().height()).isEqualTo(1);
        assertThat(valid.after().hash()).isEqualTo(NEXT.hash());
        assertThat(valid.after().timestamp()).isEqualTo(GENESIS.schedule().slot(1).getEpochSecond());
        assertThat(valid.after().utxo()).isEqualTo(STATE.utxo().apply(valid.changes()));
        assertThat(valid.changes()).hasSize(MEMBERS.size());
    }

    @Test
    void blocksFollowOneAnother() {
        ChainState state = STATE;
        for (int height = 1; height <= 5; height++) {
            Block block = BlockBuilder.next(GENESIS, state, MEMBERS);
            state = ((Valid) check(state, block)).after();
        }

        assertThat(state.height()).isEqualTo(5);
        assertThat(state.timestamp()).isEqualTo(GENESIS.schedule().slot(5).getEpochSecond());
    }

    @Test
    void everyMemberIsPaidInTheOrderOfTheSetByItsTier() {
        assertThat(NEXT.masternodeRewards())
                .extracting(MasternodeReward::address)
                .isEqualTo(MEMBERS.members().stream().map(Member::rewardAddress).toList());
        assertThat(NEXT.header().blockReward()).isEqualTo(23_862_943_611L);
        assertThat(NEXT.masternodeRewards().stream().mapToLong(MasternodeReward::amount).sum())
                .isBetween(23_862_943_611L - MEMBERS.size(), 23_862_943_611L);
    }

    @Test
    void aBlockIsHashedAndEmbeddedWithoutACopyAsItsEncodingIs() {
        Bytes encoded = Bincode.encode(NEXT);

        assertThat(Bincode.digest(NEXT)).isEqualTo(Sha256.hash(encoded));
        assertThat(new BincodeWriter().block(NEXT).toBytes()).isEqualTo(new BincodeWriter().bytes(encoded).toBytes());
        assertThat(new BincodeWriter(encoded.length() + 1L).raw(encoded).hash()).isEqualTo(Sha256.hash(encoded));
    }

    @Test
    void anotherVersionIsRefused() {
        BlockHeader header = NEXT.header();

        assertRefused(
                withHeader(
                        new BlockHeader(
                                3,
                                header.height(),
                                header.previousHash(),
                                header.merkleRoot(),
                                header.timestamp(),
                                header.blockReward())),
                Violation.WRONG_VERSION);
    }

    @Test
    void anotherHeightIsRefused() {
        assertRefused(withHeader(header(2, STATE.hash(), NEXT.header().timestamp())), Violation.WRONG_HEIGHT);
    }

    @Test
    void anotherParentIsRefused() {
        assertRefused(withHeader(header(1, Hash.ZERO, NEXT.header().timestamp())), Violation.WRONG_PREVIOUS_HASH);
    }

    @Test
    void aTimestampThatIsNotTheSlotsTimeIsRefused() {
        assertRefused(withHeader(header(1, STATE.hash(), NEXT.header().timestamp() + 1)), Violation.WRONG_TIMESTAMP);
    }

    @Test
    void aBlockAboveTheSizeLimitIsRefused() {
        Transaction huge =
                new Transaction(
                        1, List.of(), List.of(new TxOutput(0, Bytes.of(new byte[BlockRules.MAX_BLOCK_BYTES]))), 0, 0);

        assertRefused(withTransactions(List.of(huge)), Violation.TOO_LARGE);
    }

    @Test
    void aBlockWithoutCoinbaseIsRefused() {
        assertRefused(withTransactions(List.of()), Violation.NO_COINBASE);
    }

    @Test
    void aTransactionWithoutCertificateIsRefused() {
        List<Transaction> transactions = new ArrayList<>(NEXT.transactions());
        transactions.add(new Transaction(1, List.of(), List.of(), 0, 0));

        assertRefused(withTransactions(transactions), Violation.INVALID_TRANSACTION);
    }

    @Test
    void aMerkleRootOfOtherTransactionsIsRefused() {
        BlockHeader header = NEXT.header();

        assertRefused(
                withHeader(
                        new BlockHeader(
                                GENESIS.rules().number(),
                                header.height(),
                                header.previousHash(),
                                Hash.ZERO,
                                header.timestamp(),
                                header.blockReward())),
                Violation.WRONG_MERKLE_ROOT);
    }

    @Test
    void aHigherRewardIsRefused() {
        BlockHeader header = NEXT.header();

        assertRefused(
                withHeader(
                        new BlockHeader(
                                GENESIS.rules().number(),
                                header.height(),
                                header.previousHash(),
                                header.merkleRoot(),
                                header.timestamp(),
                                header.blockReward() + 1)),
                Violation.WRONG_BLOCK_REWARD);
    }

    @Test
    void aCoinbaseThatPaysSomeoneElseIsRefused() {
        Transaction coinbase =
                new Transaction(
                        1,
                        List.of(),
                        List.of(new TxOutput(NEXT.header().blockReward(), Bytes.utf8("thief"))),
                        0,
                        NEXT.header().timestamp());

        assertRefused(withTransactions(List.of(coinbase)), Violation.WRONG_COINBASE);
    }

    @Test
    void aListOfRewardsUnlikeTheCoinbaseIsRefused() {
        assertRefused(
                new Block(NEXT.header(), NEXT.transactions(), NEXT.masternodeRewards().reversed()),
                Violation.WRONG_REWARDS);
    }

    @Test
    void aBlockOfExactlyTheSizeLimitIsNotTooLarge() {
        int room = (int) (BlockRules.MAX_BLOCK_BYTES - Bincode.size(padded(0)));

        assertRefused(padded(room), Violation.WRONG_COINBASE);
        assertRefused(padded(room + 1), Violation.TOO_LARGE);
    }

    @Test
    void aBodyMustBeTheOneThatItsHeaderCommitsTo() {
        List<Transaction> more = List.of(NEXT.transactions().getFirst(), empty(1));

        assertThat(BlockRules.faultOfBody(NEXT)).isEmpty();
        assertThat(BlockRules.faultOfBody(new Block(NEXT.header(), more, NEXT.masternodeRewards())))
                .contains("its transactions do not match its Merkle root");
        assertThat(
                        BlockRules.faultOfBody(
                                new Block(NEXT.header(), NEXT.transactions(), NEXT.masternodeRewards().reversed())))
                .contains("its list of rewards does not match its coinbase");
    }

    @Test
    void aBodyThatRepeatsItsLastTransactionIsRefusedAlthoughItsMerkleRootMatches() {
        Transaction coinbase = NEXT.transactions().getFirst();
        Block repeating = withTransactions(List.of(coinbase, empty(1), empty(2), empty(2)));

        assertThat(repeating.hash()).isEqualTo(withTransactions(List.of(coinbase, empty(1), empty(2))).hash());
        assertThat(BlockRules.faultOfBody(repeating)).contains("it carries a transaction twice");
    }

    @Test
    void aBodyMustFitTheRuleSetThatItsHeaderNames() {
        assertThat(BlockRules.faultOfBody(withVersion(NEXT, 99))).contains("its rule set 99 needs a later release");
        Block old = BlockBuilder.next(TestGenesis.ofFour(RuleSet.FIRST), STATE, MEMBERS);
        assertThat(BlockRules.faultOfBody(withVersion(old, RuleSet.THIRD.number())))
                .as("without a commitment to the membership")
                .isPresent();
    }

    private static BlockVerdict check(Block block) {
        return check(STATE, block);
    }

    private static BlockVerdict check(ChainState state, Block block) {
        return RULES.check(state, Membership.genesis(MEMBERS), block, _ -> Optional.empty(), _ -> false);
    }

    private static void assertRefused(Block block, Violation code) {
        assertThat(((Invalid) check(block)).code()).isEqualTo(code);
    }

    private static Block withHeader(BlockHeader header) {
        return new Block(header, NEXT.transactions(), NEXT.masternodeRewards());
    }

    private static BlockHeader header(long height, Hash previousHash, long timestamp) {
        return new BlockHeader(
                GENESIS.rules().number(),
                height,
                previousHash,
                NEXT.header().merkleRoot(),
                timestamp,
                NEXT.header().blockReward());
    }

    private static Block withTransactions(List<Transaction> transactions) {
        BlockHeader header = NEXT.header();
        return new Block(
                new BlockHeader(
                        GENESIS.rules().number(),
                        header.height(),
                        header.previousHash(),
                        Merkle.rootOf(transactions),
                        header.timestamp(),
                        header.blockReward()),
                transactions,
                NEXT.masternodeRewards());
    }

    private static Block withVersion(Block block, int version) {
        BlockHeader header = block.header();
        return new Block(
                new BlockHeader(
                        version,
                        header.height(),
                        header.previousHash(),
                        header.merkleRoot(),
                        header.timestamp(),
                        header.blockReward()),
                block.transactions(),
                block.masternodeRewards());
    }

    private static Block padded(int bytes) {
        return withTransactions(
                List.of(new Transaction(1, List.of(), List.of(new TxOutput(0, Bytes.of(new byte[bytes]))), 0, 0)));
    }

    private static Transaction empty(long timestamp) {
        return new Transaction(1, List.of(), List.of(), 0, timestamp);
    }
}
