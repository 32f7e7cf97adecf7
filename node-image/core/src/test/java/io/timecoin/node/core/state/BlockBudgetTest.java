package io.timecoin.node.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.MasternodeReward;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.Capacity;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockBudgetTest {
    private static final long MIN_BYTES = Capacity.DEFAULT.minBlockBytes();
    private static final Duration QUICK = Duration.ofMillis(100);
    private static final Duration LATE = Duration.ofMillis(700);

    private final BlockBudget budget = new BlockBudget(Duration.ofSeconds(2), Capacity.DEFAULT);

    @Test
    void fullBlocksThatAreDecidedQuicklyMakeRoomForLargerOnesUpToTheRuleOfTheChain() {
        for (int i = 0; i < 10; i++) {
            budget.decided(budget.bytes(), 0, QUICK);
        }

        assertThat(budget.bytes()).isEqualTo(BlockRules.MAX_BLOCK_BYTES);
    }

    @Test
    void fullBlocksThatAreInTimeButNotQuickGrowSlowly() {
        budget.decided(budget.bytes(), 0, Duration.ofMillis(800));

        assertThat(budget.bytes()).isStrictlyBetween(MIN_BYTES, 2 * MIN_BYTES);
    }

    @Test
    void emptyBlocksSayNothingOfLargerOnes() {
        long before = budget.bytes();

        budget.decided(0, 0, QUICK);

        assertThat(budget.bytes()).isEqualTo(before);
    }

    @Test
    void aBlockThatTookLongOrFurtherRoundsMakesTheNextSmallerButNeverTiny() {
        budget.decided(budget.bytes(), 0, QUICK);
        long before = budget.bytes();
        budget.decided(before, 0, Duration.ofMillis(1_500));
        assertThat(budget.bytes()).isEqualTo(before / 2);

        for (int i = 0; i < 20; i++) {
            budget.decided(before, 1, LATE);
        }
        assertThat(budget.bytes()).isEqualTo(MIN_BYTES);
    }

    @Test
    void eachFurtherRoundOfAHeightProposesHalf() {
        budget.decided(budget.bytes(), 0, QUICK);

        assertThat(budget.bytes(1, LATE)).isEqualTo(budget.bytes() / 2);
        assertThat(budget.bytes(1_000, LATE)).isEqualTo(MIN_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"1, 262144", "2, 262144", "30, 3932160", "32, 4000000", "60, 4000000", "600, 4000000"})
    void theFirstBlockAfterAStartIsAsLargeAsTheIntervalAllows(int seconds, long bytes) {
        assertThat(new BlockBudget(Duration.ofSeconds(seconds), Capacity.DEFAULT).bytes()).isEqualTo(bytes);
    }

    @Test
    void onlyThePaymentsOfABlockCount() {
        Transaction coinbase = new Transaction(1, List.of(), List.of(), 0, 0);
        Transaction payment = new Transaction(1, List.of(), List.of(new TxOutput(1, Bytes.utf8("owner"))), 0, 0);
        Block block =
                new Block(
                        new BlockHeader(1, 1, Hash.ZERO, Hash.ZERO, 0, 0),
                        List.of(coinbase, payment, payment),
                        List.of(new MasternodeReward("owner", 1)));

        assertThat(BlockBudget.bytes(block)).isEqualTo(2 * Bincode.size(payment));
    }

    @Test
    void atTenMinutesRestartingLeadersCostNoCapacityAndOnlyALateHeightProposesLess() {
        BlockBudget slow = new BlockBudget(Duration.ofMinutes(10), Capacity.DEFAULT);

        assertThat(slow.bytes(3, Duration.ofSeconds(60))).isEqualTo(BlockRules.MAX_BLOCK_BYTES);
        assertThat(slow.bytes(3, Duration.ofSeconds(61))).isEqualTo(BlockRules.MAX_BLOCK_BYTES / 8);
        slow.decided(MIN_BYTES, 9, Duration.ofMinutes(9));
        assertThat(slow.bytes()).isEqualTo(BlockRules.MAX_BLOCK_BYTES);
    }
}
