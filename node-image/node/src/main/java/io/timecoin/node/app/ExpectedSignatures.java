package io.timecoin.node.app;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.step.BoundedMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Has other threads check the signatures that the owner thread will ask for, which is most of the work of a sync. What
 * nobody has begun when the owner asks, it checks itself.
 */
final class ExpectedSignatures implements SignatureVerifier {
    /** Signatures remembered at once, the newest: those of a few answers with blocks. */
    static final int MOST = 2_048;

    private final SignatureVerifier verifier;
    private final Executor workers;

    private final Map<Asked, Check> expected = new BoundedMap<>(MOST);

    /**
     * Nothing is expected yet.
     *
     * @param verifier is used by several threads
     */
    ExpectedSignatures(SignatureVerifier verifier, Executor workers) {
        this.verifier = verifier;
        this.workers = workers;
    }

    private record Asked(PublicKey key, Bytes message, Signature signature) {
        /** A signature is of one key and one message, as a rule. */
        @Override
        public int hashCode() {
            return signature.hashCode();
        }
    }

    /** One check, made once, by who comes first. */
    private final class Check implements Runnable {
        private final Asked asked;
        private final AtomicBoolean begun = new AtomicBoolean();
        private final CompletableFuture<Boolean> result = new CompletableFuture<>();

        private Check(Asked asked) {
            this.asked = asked;
        }

        @Override
        public void run() {
            if (begun.compareAndSet(false, true)) {
                result.complete(verifier.verify(asked.key(), asked.message(), asked.signature()));
            }
        }
    }

    @Override
    public void expect(PublicKey key, Bytes message, Signature signature) {
        Check check = new Check(new Asked(key, message, signature));
        if (remember(check)) {
            workers.execute(check);
        }
    }

    @Override
    public boolean verify(PublicKey key, Bytes message, Signature signature) {
        Optional<Check> check = find(new Asked(key, message, signature));
        if (check.isEmpty()) {
            return verifier.verify(key, message, signature);
        }
        check.get().run();
        return check.get().result.join();
    }

    /** False for one that is expected already. */
    private synchronized boolean remember(Check check) {
        return expected.putIfAbsent(check.asked, check) == null;
    }

    private synchronized Optional<Check> find(Asked asked) {
        return Optional.ofNullable(expected.get(asked));
    }

    @Override
    public boolean isTrustworthy(PublicKey key) {
        return verifier.isTrustworthy(key);
    }
}
