package io.timecoin.node.certificate.commit;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.Comparator;

/** One voter's signature in a certificate. */
public record CommitSignature(PublicKey voter, Signature signature) {
    /** The order of signatures in a certificate. */
    public static final Comparator<CommitSignature> BY_VOTER = Comparator.comparing(CommitSignature::voter);
}
