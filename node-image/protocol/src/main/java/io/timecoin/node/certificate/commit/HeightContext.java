package io.timecoin.node.certificate.commit;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;

/**
 * The consensus parameters of one height. They follow from the chain, so all honest nodes agree on them.
 *
 * @param chainId hash of the genesis block, which prevents replay of signatures on another network; on a rewound chain,
 *     the {@linkplain io.timecoin.node.masternode.Branch#votingId voting ID} of its branch
 * @param previousHash hash of the parent block
 * @param members the voters of this height
 * @param rules the rule set in force after the parent block
 */
public record HeightContext(Hash chainId, long height, Hash previousHash, MemberSet members, RuleSet rules) {
    /** Returns a context that can verify only votes and certificates, which depend on no leader and no parent. */
    public static HeightContext ofCertificate(Hash chainId, long height, MemberSet members) {
        return new HeightContext(chainId, height, Hash.ZERO, members, RuleSet.NEWEST);
    }

    /** Returns the proposer of a round. */
    public PublicKey leader(int round) {
        Member leader =
                rules.rotatesLeaders()
                        ? members.leaderInTurn(height, round)
                        : members.leader(previousHash, height, round);
        return leader.publicKey();
    }
}
