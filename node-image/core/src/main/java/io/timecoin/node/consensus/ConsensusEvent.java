package io.timecoin.node.consensus;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.Proposal;
import io.timecoin.node.certificate.commit.Verified;
import io.timecoin.node.certificate.commit.Vote;
import io.timecoin.node.chain.Block;

/** An input to {@link HeightConsensus}. Messages must be for its height; the caller buffers others. */
public sealed interface ConsensusEvent {
    /** The slot of the height has opened by the local clock. */
    record SlotOpened() implements ConsensusEvent {}

    /** This voter has a reason to decide the height before its slot. */
    record ExtraOpened() implements ConsensusEvent {}

    record ProposalReceived(Verified<Proposal> proposal) implements ConsensusEvent {}

    record VoteReceived(Verified<Vote> vote) implements ConsensusEvent {}

    record CertificateReceived(Verified<CommitCertificate> certificate) implements ConsensusEvent {}

    record TimeoutFired(ConsensusTimeout timeout) implements ConsensusEvent {}

    /** The leader of this round appears unable to propose, so waiting for it would only cost time. */
    record LeaderAbsent(int round) implements ConsensusEvent {}

    /** Answers {@link ConsensusEffect.BuildBlock}. Ignored if the round has passed. */
    record BlockBuilt(Block block) implements ConsensusEvent {}

    /** Answers {@link ConsensusEffect.CheckBlock}. */
    record BlockChecked(Block block, Validity validity) implements ConsensusEvent {}

    /** Answers {@link ConsensusEffect.RequestBlock}, as does a proposal. Unrequested blocks are ignored. */
    record BlockFetched(Block block) implements ConsensusEvent {}
}
