package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class OpenPaymentsTest {
    private static final Duration AT_ONCE = Duration.ZERO;

    private final AtomicLong time = new AtomicLong();
    private final OpenPayments open = new OpenPayments(time::get);

    @BeforeEach
    void fill() throws InterruptedException {
        for (int i = 0; i < OpenPayments.MOST; i++) {
            assertThat(open.enter(payment(i), AT_ONCE)).isTrue();
        }
    }

    @Test
    void oneMoreHasNoRoomUntilAnotherIsFinal() throws InterruptedException {
        assertThat(open.enter(payment(-1), AT_ONCE)).isFalse();

        open.leave(payment(7));

        assertThat(open.enter(payment(-1), AT_ONCE)).isTrue();
        assertThat(open.enter(payment(-2), AT_ONCE)).isFalse();
    }

    @Test
    void whoWaitsGetsTheRoomOfOneThatIsFinal() throws Exception {
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        entered.complete(open.enter(payment(-1), Duration.ofMinutes(1)));
                    } catch (InterruptedException e) {
                        entered.completeExceptionally(e);
                    }
                });

        open.leave(payment(7));

        assertThat(entered.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    @Timeout(60)
    void aBurstWaitsAndLastingOverloadIsRefusedAtOnce() throws Exception {
        Duration patience = Duration.ofSeconds(2);
        List<Thread> burst = new ArrayList<>();
        for (int i = 1; i <= 2 * OpenPayments.MOST_WAITING; i++) {
            Hash txid = payment(-i);
            Thread call =
                    Thread.ofVirtual()
                            .start(new FutureTask<>(() -> open.enter(txid, Duration.ofHours(1))));
            while (call.getState() != Thread.State.TIMED_WAITING) {
                assertThat(call.isAlive()).isTrue();
                Thread.sleep(1);
            }
            burst.add(call);
        }
        while (time.get() < patience.toNanos() / 2) {
            time.addAndGet(OpenPayments.OVERLOAD_ENDS_AFTER.toNanos());
            assertThat(open.enter(payment(-999), AT_ONCE)).isFalse();
        }

        // The clock does not advance, so a call that waited would never return.
        assertThat(open.enter(payment(-999), patience)).isFalse();

        burst.forEach(Thread::interrupt);
    }

    @Test
    void whatNeverBecomesFinalKeepsNoRoom() throws InterruptedException {
        time.addAndGet(OpenPayments.KEPT_FOR.toNanos());

        assertThat(open.enter(payment(-1), AT_ONCE)).isTrue();
    }

    @Test
    void whatWasNeverTakenMakesNoRoom() throws InterruptedException {
        open.leave(payment(-1));

        assertThat(open.enter(payment(-2), AT_ONCE)).isFalse();
    }

    private static Hash payment(int number) {
        return Sha256.hash(Bytes.utf8("payment " + number));
    }
}
