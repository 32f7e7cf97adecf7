package io.timecoin.node.evidence;

import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import java.util.OptionalInt;

/**
 * Proof of double-signing: two conflicting messages signed by one key (consensus.md, Faults). The masternode is faulty,
 * or its key is in use in two places. Both signatures are valid, and verifying them needs only the chain ID.
 */
public sealed interface Evidence {
    /** The type of the conflicting messages. The constants' names are stored on disk. */
    enum Kind {
        VOTES,
        PROPOSALS,
        APPROVALS
    }

    /** Returns the key that signed both messages. */
    PublicKey signer();

    default Kind kind() {
        return switch (this) {
            case TwoVotes _ -> Kind.VOTES;
            case TwoProposals _ -> Kind.PROPOSALS;
            case TwoApprovals _ -> Kind.APPROVALS;
        };
    }

    /** Returns the binary form. */
    default Bytes toBytes() {
        return EvidenceCodec.write(this);
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws io.timecoin.node.chain.BincodeException for anything else
     */
    static Evidence fromBytes(Bytes image) {
        return EvidenceCodec.read(image);
    }

    /** Two votes for one height, round and phase. */
    record TwoVotes(Vote first, Vote second) implements Evidence {
        @Override
        public PublicKey signer() {
            return first.voter();
        }
    }

    /** Two proposals for one height and round. */
    record TwoProposals(PublicKey signer, long height, int round, SignedBlock first, SignedBlock second)
            implements Evidence {
        /** Creates evidence without the blocks, which may be megabytes in size. */
        public static TwoProposals of(Proposal first, Proposal second) {
            return new TwoProposals(
                    first.proposer(), first.height(), first.round(), SignedBlock.of(first), SignedBlock.of(second));
        }
    }

    /**
     * A proposal's signature and the fields that it covers besides height and round.
     *
     * @param block the block hash
     * @param content the SHA-256 of the whole block in binary form
     * @param validRound as in the proposal
     */
    record SignedBlock(Hash block, Hash content, OptionalInt validRound, Signature signature) {
        private static SignedBlock of(Proposal proposal) {
            return new SignedBlock(
                    proposal.block().hash(),
                    Sha256.hash(Bincode.encode(proposal.block())),
                    proposal.validRound(),
                    proposal.signature());
        }
    }

    /** Approvals, within one voter set, of two transactions that spend the same output. */
    record TwoApprovals(PublicKey signer, OutPoint output, ApprovedSpend first, ApprovedSpend second)
            implements Evidence {}

    /**
     * A transaction that the signer has approved.
     *
     * @param approval a certificate that holds only the signer's approval
     */
    record ApprovedSpend(Transaction transaction, FinalityCertificate approval) {}
}
