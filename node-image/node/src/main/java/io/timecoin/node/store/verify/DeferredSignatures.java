package io.timecoin.node.store.verify;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.store.error.StoreException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Collects the signatures that sequential rules ask about, and verifies them in parallel afterwards: they are most of
 * the work. It answers every question with yes, so no result counts before {@link #finish} has returned.
 */
final class DeferredSignatures implements SignatureVerifier {
    /** Signatures per parallel run: under a second of work, and about a megabyte. */
    private static final int BATCH = 4_096;

    private record Signed(PublicKey key, Bytes message, Signature signature) {}

    private final SignatureVerifier verifier;

    /** Each signature once, because one covers the approvals of many payments. */
    private final Map<Signed, Function<String, StoreException>> unverified = new LinkedHashMap<>();

    private final List<Signed> ofRule = new ArrayList<>();

    /** Creates an empty collection; {@code verifier} must be thread-safe. */
    DeferredSignatures(SignatureVerifier verifier) {
        this.verifier = verifier;
    }

    @Override
    public boolean verify(PublicKey key, Bytes message, Signature signature) {
        ofRule.add(new Signed(key, message, signature));
        return true;
    }

    /**
     * Runs a rule that uses this verifier and returns a fault.
     *
     * @param refusal turns the rule's fault, or later that of one of its signatures, into the exception to throw
     */
    void require(Supplier<Optional<String>> rule, Function<String, StoreException> refusal) {
        Optional<String> fault;
        try {
            fault = rule.get();
        } catch (RuntimeException e) {
            // A rule may rely on what a quorum has signed, so an invalid signature is the likely
            // cause.
            collect(refusal);
            finish();
            throw e;
        }
        collect(refusal);
        if (fault.isPresent() || unverified.size() >= BATCH) {
            finish();
        }
        if (fault.isPresent()) {
            throw refusal.apply(fault.get());
        }
    }

    private void collect(Function<String, StoreException> refusal) {
        ofRule.forEach(signed -> unverified.putIfAbsent(signed, refusal));
        ofRule.clear();
    }

    /** Verifies what is left, and throws the refusal of the first invalid signature. */
    void finish() {
        List.copyOf(unverified.entrySet()).parallelStream()
                .filter(entry -> !holds(entry.getKey()))
                .findFirst()
                .ifPresent(invalid -> {
                    throw invalid.getValue().apply("the signature of " + invalid.getKey().key() + " is invalid");
                });
        unverified.clear();
    }

    private boolean holds(Signed signed) {
        return verifier.verify(signed.key(), signed.message(), signed.signature());
    }
}
