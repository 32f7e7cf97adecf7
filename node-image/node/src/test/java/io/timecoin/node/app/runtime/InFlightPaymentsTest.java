package io.timecoin.node.app.runtime;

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

class InFlightPaymentsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final Duration SLOW = InFlightPayments.TARGET_LATENCY.plusMillis(1);

    private final AtomicLong time = new AtomicLong();
    private final InFlightPayments open = new InFlightPayments(time::get);
    private final List<Integer> admitted = new ArrayList<>();
    private final List<Integer> refused = new ArrayList<>();

    @BeforeEach
    void fill() {
        IntStream.range(0, InFlightPayments.MIN_LIMIT).forEach(this::enter);
        assertThat(admitted).hasSize(InFlightPayments.MIN_LIMIT);
        admitted.clear();
    }

    @Test
    void paymentsThatWaitGetTheRoomOfFinalOnesInOrder() {
        time.addAndGet(SLOW.toNanos());
        List.of(-1, -2, -3).forEach(this::enter);
        assertThat(admitted).isEmpty();

        open.release(payment(7));
        open.release(payment(3));
        enter(-4);

        assertThat(admitted).containsExactly(-1, -2);
        assertThat(refused).isEmpty();
    }

    @Test
    void quickPaymentsWidenTheRoomOfACrowdUpToItsLimit() {
        assertThat(widen()).isEqualTo(InFlightPayments.MAX_LIMIT);
    }

    @Test
    void slowPaymentsNarrowItAgain() {
        int inFlight = widen();
        time.addAndGet(SLOW.toNanos());
        int before = admitted.size();

        admitted.subList(before - inFlight, before).stream().toList().forEach(number -> open.release(payment(number)));

        assertThat(admitted).hasSize(before + InFlightPayments.MIN_LIMIT);
    }

    @Test
    void quickPaymentsWithoutACrowdLeaveTheRoomAsItIs() {
        IntStream.range(0, InFlightPayments.MIN_LIMIT).forEach(number -> open.release(payment(number)));

        IntStream.rangeClosed(1, InFlightPayments.MAX_LIMIT).forEach(number -> enter(-number));

        assertThat(admitted).hasSize(InFlightPayments.MIN_LIMIT);
    }

    /** Queues many payments while the earlier ones become final immediately. Returns how many are then in flight. */
    private int widen() {
        IntStream.rangeClosed(1, 4 * InFlightPayments.MAX_LIMIT).forEach(number -> enter(-number));
        IntStream.range(0, InFlightPayments.MIN_LIMIT).forEach(number -> open.release(payment(number)));
        IntStream.rangeClosed(1, InFlightPayments.MAX_LIMIT).forEach(number -> open.release(payment(-number)));
        return admitted.size() - InFlightPayments.MAX_LIMIT;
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
        open.release(payment(7));

        assertThat(refused).containsExactly(-1);
        assertThat(admitted).isEmpty();
    }

    @Test
    void aBurstWaitsAndLastingOverloadIsRefusedAtOnce() {
        IntStream.rangeClosed(1, 2 * InFlightPayments.MAX_WAITING).forEach(number -> enter(-number));
        time.addAndGet(InFlightPayments.OVERLOAD_ENDS_AFTER.toNanos());
        enter(-998);
        assertThat(refused).isEmpty();

        time.set(PATIENCE.toNanos() / 2);
        enter(-999);

        assertThat(refused).containsExactly(-999);
    }

    @Test
    void whatNeverBecomesFinalKeepsNoRoom() {
        time.addAndGet(InFlightPayments.SLOT_TIMEOUT.toNanos());

        IntStream.rangeClosed(1, InFlightPayments.MIN_LIMIT + 1).forEach(number -> enter(-number));

        assertThat(admitted).hasSize(InFlightPayments.MIN_LIMIT);
    }

    @Test
    void whatWasNeverTakenMakesNoRoom() {
        enter(-2);

        open.release(payment(-1));

        assertThat(admitted).isEmpty();
    }

    private void enter(int number) {
        open.acquire(
                new InFlightPayments.SlotRequest() {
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
