package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.MemberMessage;
import io.timecoin.node.chain.Block;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.evidence.Evidence;
import java.time.Duration;
import java.util.List;

/** An effect that {@link HeightConsensus} asks its caller to perform, in order. */
public sealed interface ConsensusEffect {
    /** Writes and syncs the record before any later effect, because it holds the messages that they send. */
    record Persist(ConsensusRecord record) implements ConsensusEffect {}

    /** Sends the message to every peer that supports consensus. */
    record Broadcast(MemberMessage message) implements ConsensusEffect {}

    /** Sends the message to one masternode, if it is connected. */
    record Send(PublicKey to, MemberMessage message) implements ConsensusEffect {}

    /** Delivers {@link ConsensusEvent.TimeoutFired} after this time. */
    record Arm(ConsensusTimeout timeout, Duration after) implements ConsensusEffect {}

    /** Builds a block, because this node leads the round, and delivers {@link ConsensusEvent.BlockBuilt}. */
    record BuildBlock(int round) implements ConsensusEffect {}

    /** Validates the block against the chain and delivers {@link ConsensusEvent.BlockChecked}. */
    record CheckBlock(Block block) implements ConsensusEffect {}

    /** Requests a missing block from the voters that voted for it. Repeated until the block arrives. */
    record RequestBlock(Hash block, List<PublicKey> from) implements ConsensusEffect {
        public RequestBlock {
            from = List.copyOf(from);
        }
    }

    /** The height is decided. This is final and occurs once. */
    record Decided(Block block, CommitCertificate certificate) implements ConsensusEffect {}

    /** Replaces the stored certificate with one that has more precommits for the decided block. */
    record CertificateExtended(CommitCertificate certificate) implements ConsensusEffect {}

    /** A voter has double-signed. */
    record FoundEvidence(Evidence evidence) implements ConsensusEffect {}

    /**
     * Reports a state that is impossible with fewer than n/3 faulty voters and an intact store (consensus.md, Faults).
     * The node must stop signing, keep its data, become unready and report the error.
     */
    record Halted(String sentence) implements ConsensusEffect {}
}
