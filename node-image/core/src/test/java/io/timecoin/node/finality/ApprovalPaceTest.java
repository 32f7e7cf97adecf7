package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.FinalityTimer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the batching of approvals at one of four masternodes, which is isolated and so reaches no quorum. */
class ApprovalPaceTest {
    private final OneApprover world = new OneApprover(RuleSet.FOURTH);
    private final Finality finality = world.finality;
    private final Instant now = Instant.EPOCH.plusSeconds(60);

    @Test
    void anApprovalThatFindsNoQuorumIsNotSignedAgainAtOnce() {
        long signed = approvalsAtOnce(new FinalityEvent.Submitted(1, world.payment()));

        assertThat(signed).isOne();
    }

    @Test
    void anApprovalThatFoundNoQuorumIsSentAgainLater() {
        approvalsAtOnce(new FinalityEvent.Submitted(1, world.payment()));

        List<FinalityEffect> later =
                finality.step(new FinalityEvent.TimerFired(FinalityTimer.RESEND), now.plusSeconds(30));

        assertThat(later).hasAtLeastOneElementOfType(FinalityEffect.Approve.class);
    }

    @Test
    void thePaymentAfterAPauseIsApprovedAtOnceAndThoseThatFollowGather() {
        List<Transaction> payments = world.payments(3);

        assertThat(approvesAfter(submit(payments.get(0), now))).contains(Duration.ZERO);
        finality.step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE), now);
        assertThat(approvesAfter(submit(payments.get(1), now.plusMillis(1)))).contains(Duration.ofMillis(4));
        assertThat(approvesAfter(submit(payments.get(2), now.plusMillis(2)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10, 5", "24, 12", "100, 30"})
    void aLargerBatchIsFollowedByALongerInterval(int votes, int millis) {
        List<Transaction> payments = world.payments(votes + 1);
        payments.subList(0, votes).forEach(payment -> submit(payment, now));
        finality.step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE), now);

        assertThat(approvesAfter(submit(payments.getLast(), now))).contains(Duration.ofMillis(millis));
    }

    @Test
    void theIntervalIsShortAgainAfterOneSmallBatch() {
        List<Transaction> payments = world.payments(102);
        payments.subList(0, 100).forEach(payment -> submit(payment, now));
        finality.step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE), now);
        Instant later = now.plusSeconds(1);

        assertThat(approvesAfter(submit(payments.get(100), later))).contains(Duration.ZERO);
        finality.step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE), later);
        assertThat(approvesAfter(submit(payments.get(101), later))).contains(Duration.ofMillis(5));
    }

    @Test
    void aClockThatIsPutBackDelaysNoApproval() {
        List<Transaction> payments = world.payments(2);
        submit(payments.get(0), now);
        finality.step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE), now);

        List<FinalityEffect> effects = submit(payments.get(1), now.minusSeconds(50));

        assertThat(approvesAfter(effects)).contains(Duration.ofMillis(5));
    }

    private List<FinalityEffect> submit(Transaction payment, Instant time) {
        return finality.step(new FinalityEvent.Submitted(1, payment), time);
    }

    private static Optional<Duration> approvesAfter(List<FinalityEffect> effects) {
        return effects.stream()
                .filter(FinalityEffect.Arm.class::isInstance)
                .map(FinalityEffect.Arm.class::cast)
                .filter(arm -> arm.timer() == FinalityTimer.APPROVE)
                .map(FinalityEffect.Arm::after)
                .findFirst();
    }

    /** Counts the batches, up to a hundred, that it signs without time passing. */
    private long approvalsAtOnce(FinalityEvent first) {
        Queue<FinalityEvent> events = new ArrayDeque<>(List.of(first));
        long approvals = 0;
        while (!events.isEmpty() && approvals < 100) {
            for (FinalityEffect effect : finality.step(events.remove(), now)) {
                if (effect instanceof FinalityEffect.Approve) {
                    approvals++;
                } else if (effect instanceof FinalityEffect.Arm(FinalityTimer timer, _)
                        && timer == FinalityTimer.APPROVE) {
                    events.add(new FinalityEvent.TimerFired(timer));
                }
            }
        }
        return approvals;
    }
}
