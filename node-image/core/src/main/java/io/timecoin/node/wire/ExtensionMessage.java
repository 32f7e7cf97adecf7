package io.timecoin.node.wire;

import io.timecoin.node.certificate.commit.HeightContext;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.Branch;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sync and proposal messages that extend protocol v1. They are sent only to peers that announced {@link
 * Capability#CONSENSUS}, because a reference node bans the sender of an unknown message.
 */
public sealed interface ExtensionMessage extends Message {
    record GetChainStatus() implements ExtensionMessage {}

    /**
     * Like {@link GetChainStatus}, but a peer with the same head leaves out the certificate, which holds a signature of
     * each voter. Only for peers with {@link Capability#HEADS}.
     */
    record CompareHead(Hash headHash) implements ExtensionMessage {}

    /**
     * The sender's chain head.
     *
     * @param certificate proof of that head; empty at height 0, and for a peer that has named it in {@link CompareHead}
     * @param lowestHeight the lowest block above genesis that the sender still has; empty if it has all blocks
     * @param branch the branch of that head; empty if the chain was never rewound
     * @param rewindingSince when the sender began to wait for a rewind block, in milliseconds since 1970; empty if it
     *     waits for none
     */
    record ChainStatus(
            long height,
            Hash headHash,
            Optional<BlockCommit> certificate,
            Optional<Long> lowestHeight,
            Optional<Branch> branch,
            Optional<Long> rewindingSince)
            implements ExtensionMessage {
        /** Creates the status of a chain that was never rewound. */
        public ChainStatus(long height, Hash headHash, Optional<BlockCommit> certificate, Optional<Long> lowestHeight) {
            this(height, headHash, certificate, lowestHeight, Optional.empty(), Optional.empty());
        }
    }

    /** Requests an inclusive range of blocks, each with its certificate. */
    record GetCertifiedBlocks(long startHeight, long endHeight) implements ExtensionMessage {}

    /**
     * The response to {@link GetCertifiedBlocks}.
     *
     * @param blocks in ascending height; as many of the requested blocks as fit in a line
     */
    record CertifiedBlocks(List<CertifiedBlockData> blocks) implements ExtensionMessage {
        public CertifiedBlocks {
            blocks = List.copyOf(blocks);
        }
    }

    /** A block and the precommits that decided it. */
    record CertifiedBlockData(Block block, BlockCommit certificate) {}

    /**
     * A voter asks the others to decide a height before its slot. Sent only to peers that announced {@link
     * Capability#EXTRA_BLOCKS}.
     */
    record ExtraBlockRequest(PublicKey voter, long height, Signature signature) implements ExtensionMessage {
        private static final Bytes DOMAIN = Bytes.utf8("TIME block request/1\n");

        /** Creates and signs the request for a height. */
        public static ExtraBlockRequest sign(HeightContext context, Signer voter) {
            return new ExtraBlockRequest(voter.publicKey(), context.height(), voter.sign(signedBytes(context)));
        }

        /** Whether a voter of this height has signed it, for this parent block and branch. */
        public boolean isValid(HeightContext context, SignatureVerifier signatures) {
            return height == context.height()
                    && context.members().contains(voter)
                    && signatures.verify(voter, signedBytes(context), signature);
        }

        private static Bytes signedBytes(HeightContext context) {
            return Sha256.hash(
                            DOMAIN,
                            context.chainId().bytes(),
                            LittleEndian.u64(context.height()),
                            context.previousHash().bytes())
                    .bytes();
        }
    }

    /** Requests a proposal that others are voting for and that the sender lacks. */
    record GetBlockProposal(long height, Hash blockHash) implements ExtensionMessage {}

    /**
     * A proposal that lists its payments by txid, because the receiver already has them. Sent only to peers that
     * announced {@link Capability#PROPOSALS}.
     *
     * @param outline the proposal with only the coinbase in its block; the signature covers the whole block
     * @param txids the transactions after the coinbase, in order
     */
    record CompactProposal(ConsensusMessage.BlockProposal outline, List<Hash> txids) implements ExtensionMessage {
        public CompactProposal {
            txids = List.copyOf(txids);
        }

        /** Returns the compact form of a proposal whose block has a coinbase. */
        public static CompactProposal of(ConsensusMessage.BlockProposal whole) {
            List<Transaction> all = whole.block().transactions();
            return new CompactProposal(
                    withTransactions(whole, all.subList(0, 1)), all.stream().skip(1).map(Transaction::txid).toList());
        }

        /** Rebuilds the full proposal from the transactions that {@link #txids} lists. */
        public ConsensusMessage.BlockProposal expand(List<Transaction> payments) {
            return withTransactions(
                    outline, Stream.concat(outline.block().transactions().stream(), payments.stream()).toList());
        }

        private static ConsensusMessage.BlockProposal withTransactions(
                ConsensusMessage.BlockProposal proposal, List<Transaction> transactions) {
            Block block = proposal.block();
            return new ConsensusMessage.BlockProposal(
                    new Block(block.header(), transactions, block.masternodeRewards()),
                    proposal.proposer(),
                    proposal.signature(),
                    proposal.round(),
                    proposal.extension());
        }
    }
}
