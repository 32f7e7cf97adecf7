package io.timecoin.node.app.runtime;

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
 * Verifies signatures on worker threads before the event loop needs them, which is most of the work of a sync. The
 * event loop itself verifies any signature that no worker has started on.
 */
final class PrefetchingVerifier implements SignatureVerifier {
    /** Number of most recent signatures cached: enough for a few block responses. */
    static final int CACHE_SIZE = 2_048;

    private final SignatureVerifier verifier;
    private final Executor workers;

    private final Map<CacheKey, Check> expected = new BoundedMap<>(CACHE_SIZE);

    /**
     * Creates a verifier with an empty cache.
     *
     * @param verifier must be thread-safe
     */
    PrefetchingVerifier(SignatureVerifier verifier, Executor workers) {
        this.verifier = verifier;
        this.workers = workers;
    }

    private record CacheKey(PublicKey key, Bytes message, Signature signature) {
        /** The signature alone suffices: it normally identifies the key and the message. */
        @Override
        public int hashCode() {
            return signature.hashCode();
        }
    }

    /** A verification that runs once, on the first thread to reach it. */
    private final class Check implements Runnable {
        private final CacheKey asked;
        private final AtomicBoolean begun = new AtomicBoolean();
        private final CompletableFuture<Boolean> result = new CompletableFuture<>();

        private Check(CacheKey asked) {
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
        Check check = new Check(new CacheKey(key, message, signature));
        if (cacheIfAbsent(check)) {
            workers.execute(check);
        }
    }

    @Override
    public boolean verify(PublicKey key, Bytes message, Signature signature) {
        Optional<Check> check = find(new CacheKey(key, message, signature));
        if (check.isEmpty()) {
            return verifier.verify(key, message, signature);
        }
        check.get().run();
        return check.get().result.join();
    }

    /** Returns false if the signature is already cached. */
    private synchronized boolean cacheIfAbsent(Check check) {
        return expected.putIfAbsent(check.asked, check) == null;
    }

    private synchronized Optional<Check> find(CacheKey asked) {
        return Optional.ofNullable(expected.get(asked));
    }

    @Override
    public boolean isTrustworthy(PublicKey key) {
        return verifier.isTrustworthy(key);
    }
}
