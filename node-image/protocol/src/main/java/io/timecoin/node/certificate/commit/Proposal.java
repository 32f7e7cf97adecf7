package io.timecoin.node.certificate.commit;

import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import java.util.List;
import java.util.OptionalInt;

/**
 * A leader's signed block proposal for a round, with its justification (arXiv 1807.04938, line 19).
 *
 * @param round from 0
 * @param validRound the earlier round in which a quorum prevoted for this block, if any
 * @param justification those prevotes, so that the proposal can be verified on its own; the proposal's signature does
 *     not cover them, because each is signed itself
 */
public record Proposal(
        long height,
        int round,
        Block block,
        OptionalInt validRound,
        List<Vote> justification,
        PublicKey proposer,
        Signature signature)
        implements MemberMessage {
    public Proposal {
        justification = List.copyOf(justification);
    }
}
