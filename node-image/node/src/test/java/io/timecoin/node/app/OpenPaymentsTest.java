package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OpenPaymentsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final Duration SLOW = OpenPayments.QUICK.plusMillis(1);

    private final AtomicLong time = new AtomicLong();
    private final OpenPayments open = new OpenPayments(time::get);
    private final List<Integer> admitted = new ArrayList<>();
    private final List<Integer> refused = new ArrayList<>();

    @BeforeEach
    void fill() {
        IntStream.range(0, OpenPayments.LEAST).forEach(this::enter);
        assertThat(admitted).hasSize(OpenPayments.LEAST);
        admitted.clear();
    }

    @Test
    void paymentsThatWaitGetTheRoomOfFinalOnesInOrder() {
        time.addAndGet(SLOW.toNanos());
        List.of(-1, -2, -3).forEach(this::enter);
        assertThat(admitted).isEmpty();

        open.leave(payment(7));
        open.leave(payment(3));
        enter(-4);

        assertThat(admitted).containsExactly(-1, -2);
        assertThat(refused).isEmpty();
    }

    @Test
    void quickPaymentsWidenTheRoomOfACrowdUpToItsLimit() {
        assertThat(widen()).isEqualTo(OpenPayments.MOST);
    }

    @Test
    void slowPaymentsNarrowItAgain() {
        int inFlight = widen();
        time.addAndGet(SLOW.toNanos());
        int before = admitted.size();

        admitted.subList(before - inFlight, before).stream()
                .toList()
                .forEach(number -> open.leave(payment(number)));

        assertThat(admitted).hasSize(before + OpenPayments.LEAST);
    }

    @Test
    void quickPaymentsWithoutACrowdLeaveTheRoomAsItIs() {
        IntStream.range(0, OpenPayments.LEAST).forEach(number -> open.leave(payment(number)));

        IntStream.rangeClosed(1, OpenPayments.MOST).forEach(number -> enter(-number));

        assertThat(admitted).hasSize(OpenPayments.LEAST);
    }

    /** Has many payments wait while those before them are final at once; returns how many are then in flight. */
    private int widen() {
        IntStream.rangeClosed(1, 4 * OpenPayments.MOST).forEach(number -> enter(-number));
        IntStream.range(0, OpenPayments.LEAST).forEach(number -> open.leave(payment(number)));
        IntStream.rangeClosed(1, OpenPayments.MOST).forEach(number -> open.leave(payment(-number)));
        return admitted.size() - OpenPayments.MOST;
    }

    @Test
    void aPaymentThatHasRoomDoesNotWait() {
        enter(-1);
        enter(7);

        assertThat(admitted).containsExactly(7);
    }

    @Test
    void aPaymentThatHasWaitedInVainIsRefusedAndNeverAdmitted() {
        enter(-1);
        time.addAndGet(PATIENCE.toNanos());

        open.advance();
        open.leave(payment(7));

        assertThat(refused).containsExactly(-1);
        assertThat(admitted).isEmpty();
    }

    @Test
    void aBurstWaitsAndLastingOverloadIsRefusedAtOnce() {
        IntStream.rangeClosed(1, 2 * OpenPayments.MOST_WAITING).forEach(number -> enter(-number));
        time.addAndGet(OpenPayments.OVERLOAD_ENDS_AFTER.toNanos());
        enter(-998);
        assertThat(refused).isEmpty();

        time.set(PATIENCE.toNanos() / 2);
        enter(-999);

        assertThat(refused).containsExactly(-999);
    }

    @Test
    void whatNeverBecomesFinalKeepsNoRoom() {
        time.addAndGet(OpenPayments.KEPT_FOR.toNanos());

        IntStream.rangeClosed(1, OpenPayments.LEAST + 1).forEach(number -> enter(-number));

        assertThat(admitted).hasSize(OpenPayments.LEAST);
    }

    @Test
    void whatWasNeverTakenMakesNoRoom() {
        enter(-2);

        open.leave(payment(-1));

        assertThat(admitted).isEmpty();
    }

    private void enter(int number) {
        open.enter(
                new OpenPayments.Applicant() {
                    @Override
                    public Hash txid() {
                        return payment(number);
                    }

                    @Override
                    public void admitted() {
                        admitted.add(number);
                    }

                    @Override
                    public void refused() {
                        refused.add(number);
                    }
                },
                PATIENCE);
    }

    private static Hash payment(int number) {
        return Sha256.hash(Bytes.utf8("payment " + number));
    }
}
