package io.timecoin.node.certificate.commit;

import io.timecoin.node.crypto.Hash;
import java.util.List;

/**
 * Proves that a block is committed: precommits for it in one round, from at least a quorum of the voters of its height
 * (consensus.md, Blocks). Late precommits are added, so two certificates of one block may differ.
 *
 * @param utxo digest of the UTXO accumulator after the block, which every precommit signs
 * @param signatures sorted by voter, without duplicates
 */
public record CommitCertificate(long height, int round, Hash block, Hash utxo, List<CommitSignature> signatures)
        implements MemberMessage {
    public CommitCertificate {
        signatures = signatures.stream().sorted(CommitSignature.BY_VOTER).toList();
    }
}
