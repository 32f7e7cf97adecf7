package io.timecoin.node.wire;

import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Messages that masternodes use to agree on a block.
 *
 * <p>Messages with an extension are sent only to peers that announced {@link Capability#CONSENSUS}, because a reference
 * node hangs permanently on a proposal (protocol.md, Reference nodes). In extended messages, a masternode is identified
 * by its hex-encoded public key.
 */
public sealed interface ConsensusMessage extends Message {
    record ConsensusQuery(long height, Hash blockHash) implements ConsensusMessage {}

    /**
     * The response to {@link ConsensusQuery}.
     *
     * @param theirHash 32 zero bytes if the sender has no block at that height
     */
    record ConsensusQueryResponse(boolean agrees, long height, Hash theirHash) implements ConsensusMessage {}

    /**
     * A leader's proposed block for a height.
     *
     * @param signature any length in protocol v1; 64 bytes in an extended proposal
     */
    record BlockProposal(
            Block block, String proposer, Bytes signature, long round, Optional<ProposalExtension> extension)
            implements ConsensusMessage {}

    /**
     * A vote on the block of a height.
     *
     * @param blockHash zero for nil, with {@code approve} false
     */
    record BlockVote(
            Hash blockHash,
            long height,
            String voter,
            Bytes signature,
            boolean approve,
            Optional<VoteExtension> extension)
            implements ConsensusMessage {}

    /** The certificate of a block: the precommits that decided its height. */
    record BlockCommit(
            Hash blockHash, long height, List<CommitSignature> signatures, Optional<CommitExtension> extension)
            implements ConsensusMessage {
        public BlockCommit {
            signatures = List.copyOf(signatures);
        }
    }

    /** One masternode's signature in a certificate. */
    record CommitSignature(String voter, Bytes signature) {}

    /**
     * The justification of a proposal.
     *
     * @param validRound the round whose prevotes the proposer has seen for this block, if any
     * @param justification those prevotes: the proof of lock
     */
    record ProposalExtension(OptionalInt validRound, List<BlockVote> justification) {
        public ProposalExtension {
            justification = List.copyOf(justification);
        }
    }

    /**
     * The round, phase and resulting state that a vote applies to.
     *
     * @param round zero-based
     * @param utxo digest of the UTXO set after the block; zero in prevotes and for nil
     */
    record VoteExtension(int round, VotePhase phase, Hash utxo) {}

    /**
     * The fields that all precommits of a certificate share.
     *
     * @param round zero-based
     * @param utxo digest of the UTXO set after the block
     */
    record CommitExtension(int round, Hash utxo) {}
}
