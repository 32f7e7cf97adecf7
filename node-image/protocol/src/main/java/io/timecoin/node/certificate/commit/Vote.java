package io.timecoin.node.certificate.commit;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.Optional;

/**
 * A signed prevote or precommit (arXiv 1807.04938, Algorithm 1).
 *
 * @param round from 0
 * @param block empty for nil
 * @param utxo digest of the UTXO accumulator after the block in a precommit of a block, else {@link Hash#ZERO}
 */
public record Vote(
        long height, int round, VoteStep phase, Optional<Hash> block, Hash utxo, PublicKey voter, Signature signature)
        implements MemberMessage {
    /** Returns the target of the vote, independent of the voter. */
    public VoteTarget choice() {
        return new VoteTarget(block, utxo);
    }
}
