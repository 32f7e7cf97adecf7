package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.finality.api.BusyCause;
import io.timecoin.node.finality.api.FeeLimit;
import io.timecoin.node.finality.api.FinalityNotice;
import io.timecoin.node.finality.api.SubmissionOutcome;
import io.timecoin.node.rpc.methods.NodeQuery;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SubmissionsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Queue<NodeEvent> inbox = new ArrayDeque<>();
    private final List<BusyCause> busy = new ArrayList<>();
    private final Submissions submissions =
            new Submissions(new InFlightPayments(() -> 0), inbox::add, _ -> {}, busy::add);

    /**
     * Clients resend unacknowledged payments, most of which are already final. These must not crowd out new payments.
     */
    @Test
    void whatIsFinalAlreadyKeepsNoRoom() throws Exception {
        for (int i = 0; i <= InFlightPayments.MIN_LIMIT; i++) {
            assertThat(submit(payment(i), true)).isInstanceOf(SubmissionOutcome.Accepted.class);
        }
    }

    @Test
    void whatIsNotFinalYetKeepsRoomOnceHoweverOftenItComes() throws Exception {
        for (int i = 0; i <= InFlightPayments.MIN_LIMIT; i++) {
            submit(payment(7), false);
        }

        assertThat(submit(payment(8), false)).isInstanceOf(SubmissionOutcome.Accepted.class);
    }

    @Test
    void aPaymentWithoutRoomIsBusyAndNeverReachesTheMempool() throws Exception {
        for (int i = 0; i < InFlightPayments.MIN_LIMIT; i++) {
            submit(payment(i), false);
        }

        SubmissionOutcome outcome = submissions.submit(payment(-1), FeeLimit.DEFAULT, Duration.ZERO).await();
        submissions.onNotice(new FinalityNotice.Finalized(payment(0), 3, 4));

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        SubmissionOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(SubmissionOutcome.Reason.BUSY));
        assertThat(inbox).isEmpty();
        assertThat(busy).containsExactly(BusyCause.IN_FLIGHT);
    }

    @Test
    void aPaymentThatTheEventLoopDoesNotComeToMayStillBeTaken() {
        NodeQuery.Submitted submitted = submissions.submit(payment(1), FeeLimit.DEFAULT, Duration.ZERO);

        assertThatThrownBy(submitted::await).hasMessageContaining("look for the transaction later");
        assertThat(inbox).hasSize(1);
        assertThat(busy).containsExactly(BusyCause.UNRESPONSIVE);
    }

    @ParameterizedTest
    @EnumSource(BusyCause.class)
    void everyBusyOfTheMempoolIsCountedByItsCause(BusyCause cause) throws Exception {
        NodeQuery.Submitted submitted = submissions.submit(payment(1), FeeLimit.DEFAULT, PATIENCE);

        submissions.answer(((NodeEvent.Submitted) inbox.remove()).ticket(), cause.refusal());

        assertThat(submitted.await()).isEqualTo(cause.refusal());
        assertThat(busy).containsExactly(cause);
    }

    private SubmissionOutcome submit(Transaction payment, boolean isFinal) throws Exception {
        NodeQuery.Submitted submitted = submissions.submit(payment, FeeLimit.DEFAULT, PATIENCE);
        long ticket = ((NodeEvent.Submitted) inbox.remove()).ticket();
        submissions.answer(ticket, new SubmissionOutcome.Accepted(payment.txid(), isFinal));
        return submitted.await();
    }

    private static Transaction payment(int number) {
        return new Transaction(1, List.of(), List.of(), number, 0);
    }
}
