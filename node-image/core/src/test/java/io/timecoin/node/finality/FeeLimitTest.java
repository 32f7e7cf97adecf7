package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.finality.api.FeeLimit;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.SubmissionOutcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** By default, a node takes no payment from its client whose fee looks like forgotten change. */
class FeeLimitTest extends ScriptedPayers {
    FeeLimitTest() {
        super(RuleSet.FOURTH);
    }

    private static final long TIME = TxOutput.UNITS_PER_TIME;

    @Test
    void aPaymentWithoutItsChangeIsNeitherKeptNorRelayed() {
        Transaction payment = paying(world.newCoin(50_000 * TIME), 49_999 * TIME);

        List<FinalityEffect> effects = take(new FinalityEvent.Submitted(0, payment, FeeLimit.DEFAULT));

        assertThat(only(FinalityEffect.Answer.class, effects).getFirst().outcome().toString())
                .contains("HIGH_FEE", "the fee is 49999 TIME", "500 TIME");
        assertThat(relayed(effects)).isEmpty();
        assertThat(pending()).isEmpty();
    }

    @Test
    void theLimitIsAHundredthOfTheInputsOrTheRateForTheSize() {
        assertThat(isRefused(paying(world.newCoin(1_000 * TIME), 10 * TIME))).isFalse();
        assertThat(isRefused(paying(world.newCoin(1_000 * TIME), 10 * TIME + 1))).isTrue();

        long bySize = Bincode.size(paying(world.newCoin(TIME), Fees.MINIMUM)) * TIME / 10_000;
        assertThat(isRefused(paying(world.newCoin(TIME), bySize))).isFalse();
        assertThat(isRefused(paying(world.newCoin(TIME), bySize + 1))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {Fees.MINIMUM + Fees.DUST, TIME, 1_000_000 * TIME, Long.MAX_VALUE / 2})
    void theLeastFeeOfRuleSetOneIsNeverRefused(long coin) {
        assertThat(isRefused(paying(world.newCoin(coin), Fees.least(coin)))).isFalse();
        assertThat(pending()).hasSize(1);
    }

    @Test
    void aChildOfAPaymentThatIsNotFinalIsCheckedToo() {
        Transaction parent = ordinary();
        accept(parent);

        assertThat(isRefused(paying(Utxo.createdBy(parent).getFirst(), STAKE / 2))).isTrue();
    }

    @Test
    void aPaymentThatTheNodeHasOrHasLockedIsNeverRefused() {
        Transaction payment = paying(world.newCoin(STAKE), STAKE / 2);
        gossip(payment);
        assertThat(approved()).containsExactly(payment.txid());
        assertThat(isRefused(payment)).isFalse();

        tick(Duration.ofMinutes(11));

        assertThat(isRefused(payment)).isFalse();
    }

    private Transaction paying(Utxo coin, long fee) {
        return world.signed(List.of(coin.outpoint()), 1, coin.value() - fee);
    }

    private boolean isRefused(Transaction payment) {
        List<FinalityEffect> effects = take(new FinalityEvent.Submitted(0, payment, FeeLimit.DEFAULT));
        return only(FinalityEffect.Answer.class, effects).getFirst().outcome() instanceof SubmissionOutcome.Refused;
    }
}
