package io.timecoin.node.certificate.commit;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MemberSet;

/**
 * The consensus parameters of one height. They follow from the chain, so all honest nodes agree on them.
 *
 * @param chainId hash of the genesis block, which prevents replay of signatures on another network; on a rewound chain,
 *     the {@linkplain io.timecoin.node.masternode.Branch#votingId voting ID} of its branch
 * @param previousHash hash of the parent block
 * @param members the voters of this height
 */
public record HeightContext(Hash chainId, long height, Hash previousHash, MemberSet members) {
    /** Returns the proposer of a round. */
    public PublicKey leader(int round) {
        return members.leader(previousHash, height, round).publicKey();
    }
}
