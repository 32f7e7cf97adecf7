package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.BusyCause;
import io.timecoin.node.finality.api.FinalityEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New payments wait when they make blocks late, and only then. */
class LateBlockThrottleTest extends ScriptedPayers {
    LateBlockThrottleTest() {
        super(RuleSet.FOURTH);
    }

    private static final Duration SLOW = Duration.ofSeconds(3);

    /** With four voters, this many payments in flight may delay a block. */
    private static final int ENOUGH = 16;

    @ParameterizedTest
    @CsvSource({
        "2, 500, 351, 10, 10",
        "2, 501, 351, 0, 10",
        "2, 1000, 351, 0, 10",
        "2, 1001, 351, 0, 4",
        "600, 60000, 351, 10, 10",
        "600, 60001, 351, 0, 10",
        "600, 120001, 351, 0, 4",
        "2, 86400000, 350, 10, 10"
    })
    void aSlowPaymentPausesNewOnesIfABlockIsLateAndClosesTheWindowIfItIsTwiceAsLate(
            int intervalSeconds, long lateMillis, long paymentMillis, int acceptedAtOnce, int acceptedOnceDrained) {
        world.blockInterval = Duration.ofSeconds(intervalSeconds);
        world.nextSlot = now.plusMillis(paymentMillis - lateMillis);

        finalizeIn(several(ENOUGH), Duration.ofMillis(paymentMillis));

        assertThat(acceptedOf(10)).isEqualTo(acceptedAtOnce);
        now = now.plusMillis(paymentMillis);
        assertThat(acceptedOf(10)).isEqualTo(acceptedOnceDrained);
    }

    @Test
    void aFewSlowPaymentsAreNotBlamedForALateBlock() {
        haltChain();

        finalizeIn(several(ENOUGH - 1), SLOW);

        assertThat(acceptedOf(10)).isEqualTo(10);
    }

    @Test
    void theBlockEndsThePause() {
        overload();

        world.nextSlot = now.plusSeconds(1);

        assertThat(acceptedOf(10)).isEqualTo(4);
    }

    @Test
    void aCheapPaymentThatWasSlowSaysNothingAboutTheQueues() {
        haltChain();

        several(ENOUGH).forEach(this::gossip);
        finalizeIn(cheap(20_000), SLOW);

        assertThat(acceptedOf(10)).isEqualTo(10);
    }

    @Test
    void clientsAndOtherPeersWaitButVotersDoNot() {
        overload();
        Transaction payment = ordinary();

        assertThat(busy(payment)).contains(BusyCause.LATE_BLOCK);
        take(new FinalityEvent.Gossiped(payment, true));
        assertThat(pending()).doesNotContain(payment.txid());
        gossip(payment);
        assertThat(relayed(tick(Duration.ofSeconds(4)))).contains(payment.txid());
    }

    @Test
    void theWindowDoublesOnceTheQueuesHaveDrainedAlthoughNoBlockComes() {
        overload();

        tick(Duration.ofSeconds(2));
        assertThat(acceptedOf(20)).isZero();
        tick(Duration.ofSeconds(2));
        assertThat(acceptedOf(20)).isEqualTo(8);
        tick(Duration.ofSeconds(2));
        assertThat(acceptedOf(20)).isEqualTo(8);
    }

    @Test
    void eachFinalPaymentWidensTheWindowWhileBlocksAreOnTime() {
        overload();
        finalizeIn(ordinary(), Duration.ZERO);
        world.nextSlot = now.plusSeconds(1);

        finalizeIn(ordinary(), Duration.ZERO);
        finalizeIn(ordinary(), SLOW);

        assertThat(acceptedOf(20)).isEqualTo(6);
    }

    @Test
    void paymentsThatNeverBecomeFinalLeaveTheWindowAfterTenSeconds() {
        overload();
        now = now.plus(SLOW);
        assertThat(acceptedOf(20)).isEqualTo(4);

        now = now.plusSeconds(10);

        assertThat(acceptedOf(20)).isEqualTo(4);
    }

    @Test
    void overloadThinsRebroadcastsOutWithoutEndingThem() {
        Transaction lost = ordinary();
        accept(lost);
        List<Integer> rounds = new ArrayList<>();

        for (int round = 1; round <= 16; round++) {
            overload();
            if (relayed(tick(Duration.ofSeconds(2))).contains(lost.txid())) {
                rounds.add(round);
            }
        }

        assertThat(rounds).containsExactly(8, 16);
    }

    private void overload() {
        haltChain();
        finalizeIn(several(ENOUGH), SLOW);
    }

    private void haltChain() {
        world.nextSlot = now.minus(Duration.ofHours(1));
    }

    private void finalizeIn(Transaction payment, Duration time) {
        finalizeIn(List.of(payment), time);
    }

    private void finalizeIn(List<Transaction> payments, Duration time) {
        payments.forEach(this::gossip);
        now = now.plus(time);
        payments.forEach(payment -> approveAtOthers(payment, 3));
    }

    private List<Transaction> several(int count) {
        return Stream.generate(this::ordinary).limit(count).toList();
    }

    private int acceptedOf(int payments) {
        return (int)
                Stream.generate(this::ordinary).limit(payments).filter(payment -> refusal(payment).isEmpty()).count();
    }
}
