package io.timecoin.node.accounts;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import java.util.Optional;

/** Counts the signatures that the node verifies, and remembers the last invalid one, so that both can be charged. */
public final class SignatureMeter implements SignatureVerifier {
    private final SignatureVerifier verifier;
    private long checks;
    private Optional<Signature> invalid = Optional.empty();

    public SignatureMeter(SignatureVerifier verifier) {
        this.verifier = verifier;
    }

    @Override
    public boolean verify(PublicKey key, Bytes message, Signature signature) {
        checks++;
        boolean isValid = verifier.verify(key, message, signature);
        if (!isValid) {
            invalid = Optional.of(signature);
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

    /** Returns the number of checks so far. */
    public long checks() {
        return checks;
    }

    /** Returns the last signature that was found invalid since the previous call. */
    public Optional<Signature> takeInvalid() {
        Optional<Signature> last = invalid;
        invalid = Optional.empty();
        return last;
    }
}
