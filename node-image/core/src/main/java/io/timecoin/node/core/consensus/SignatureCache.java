package io.timecoin.node.core.consensus;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.step.BoundedMap;
import java.util.Map;

/** Caches valid signatures: a vote arrives many times, resent, relayed, and inside proposals and certificates. */
final class SignatureCache implements SignatureVerifier {
    /** The votes of ten rounds of 100 voters. */
    static final int MAX_SIGNATURES = 2_048;

    private record Signed(PublicKey key, Bytes message) {}

    private final SignatureVerifier verifier;
    private final Map<Signature, Signed> valid = new BoundedMap<>(MAX_SIGNATURES);

    SignatureCache(SignatureVerifier verifier) {
        this.verifier = verifier;
    }

    @Override
    public boolean verify(PublicKey key, Bytes message, Signature signature) {
        Signed signed = new Signed(key, message);
        if (signed.equals(valid.get(signature))) {
            return true;
        }
        boolean isValid = verifier.verify(key, message, signature);
        if (isValid) {
            valid.put(signature, signed);
        }
        return isValid;
    }

    @Override
    public void expect(PublicKey key, Bytes message, Signature signature) {
        verifier.expect(key, message, signature);
    }

    @Override
    public boolean isTrustworthy(PublicKey key) {
        return verifier.isTrustworthy(key);
    }
}
