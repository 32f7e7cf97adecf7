package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PrefetchingVerifierTest {
    private static final PublicKey KEY = new PublicKey(Bytes.of(new byte[PublicKey.LENGTH]));
    private static final Bytes GOOD = Bytes.utf8("good");
    private static final Bytes BAD = Bytes.utf8("bad");

    private final AtomicInteger checks = new AtomicInteger();
    private final SignatureVerifier verifier =
            (_, message, _) -> {
                checks.incrementAndGet();
                return message.equals(GOOD);
            };
    private final List<Runnable> waiting = new ArrayList<>();
    private final PrefetchingVerifier signatures = new PrefetchingVerifier(verifier, waiting::add);

    @Test
    void whatAWorkerHasCheckedIsNotCheckedAgain() {
        signatures.expect(KEY, GOOD, signature(1));
        signatures.expect(KEY, BAD, signature(1));
        waiting.forEach(Runnable::run);

        assertThat(signatures.verify(KEY, GOOD, signature(1))).isTrue();
        assertThat(signatures.verify(KEY, BAD, signature(1))).isFalse();
        assertThat(checks).hasValue(2);
    }

    @Test
    void whatNoWorkerHasBegunTheOwnerChecksAndNobodyAfterIt() {
        signatures.expect(KEY, GOOD, signature(1));

        assertThat(signatures.verify(KEY, GOOD, signature(1))).isTrue();
        waiting.forEach(Runnable::run);

        assertThat(checks).hasValue(1);
    }

    @Test
    void theOwnerWaitsForAWorkerThatHasBegun() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        SignatureVerifier slow =
                (_, _, _) -> {
                    begun.countDown();
                    assertThatNoException().isThrownBy(mayEnd::await);
                    return true;
                };
        PrefetchingVerifier expected = new PrefetchingVerifier(slow, task -> Thread.ofVirtual().start(task));
        expected.expect(KEY, GOOD, signature(1));
        begun.await();

        CompletableFuture<Boolean> answer =
                CompletableFuture.supplyAsync(() -> expected.verify(KEY, GOOD, signature(1)));
        mayEnd.countDown();

        assertThat(answer.get()).isTrue();
    }

    @Test
    void onlyTheNewestAreRemembered() {
        for (int i = 0; i <= PrefetchingVerifier.CACHE_SIZE; i++) {
            signatures.expect(KEY, GOOD, signature(i));
        }
        waiting.forEach(Runnable::run);
        int ahead = checks.get();

        assertThat(signatures.verify(KEY, GOOD, signature(0))).isTrue();
        assertThat(signatures.verify(KEY, GOOD, signature(1))).isTrue();
        assertThat(checks).hasValue(ahead + 1);
    }

    private static Signature signature(int number) {
        byte[] bytes = new byte[Signature.LENGTH];
        bytes[0] = (byte) number;
        bytes[1] = (byte) (number >> Byte.SIZE);
        return new Signature(Bytes.of(bytes));
    }
}
