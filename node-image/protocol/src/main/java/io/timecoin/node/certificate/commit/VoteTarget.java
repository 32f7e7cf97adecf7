package io.timecoin.node.certificate.commit;

import io.timecoin.node.crypto.Hash;
import java.util.Optional;

/** The value that a vote is for: a block with its resulting UTXO digest, or nil. Votes are tallied per target. */
public record VoteTarget(Optional<Hash> block, Hash utxo) {
    public static final VoteTarget NIL = new VoteTarget(Optional.empty(), Hash.ZERO);

    public static VoteTarget prevote(Hash block) {
        return new VoteTarget(Optional.of(block), Hash.ZERO);
    }
}
