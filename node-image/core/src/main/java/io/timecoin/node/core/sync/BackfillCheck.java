package io.timecoin.node.core.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.core.consensus.ConsensusRouter;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.StoredChain;
import io.timecoin.node.masternode.Branch;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Verifies the certificates of backfilled blocks. The hash chain proves such a block, but this node will serve its
 * certificate to others.
 */
final class BackfillCheck {
    private final Genesis genesis;
    private final StoredChain found;
    private final LocalChain chain;
    private final ConsensusRouter consensus;

    /** Most nodes never backfill, so the past is read only for the first block. */
    private boolean hasRead;

    private Optional<PastVoters> past = Optional.empty();

    BackfillCheck(Genesis genesis, StoredChain found, LocalChain chain, ConsensusRouter consensus) {
        this.genesis = genesis;
        this.found = found;
        this.chain = chain;
        this.consensus = consensus;
    }

    /** Returns why the certificate of a block below the head at startup is invalid. */
    Optional<String> faultOf(CertifiedBlock block) {
        if (!hasRead) {
            hasRead = true;
            past = PastVoters.read(genesis, found.blocks(), found.head().height(), found.membership());
        }
        CommitCertificate certificate = block.certificate();
        if (past.isEmpty()) {
            return consensus.faultOfBackfilled(certificate);
        }
        if (chain.recovery().certifies(certificate)
                || (certificate.round() == RecoveryId.ROUND && mayBeOfUnknownRecovery(past.get(), block.height()))) {
            return Optional.empty();
        }
        PastVoters.Era era = past.get().at(block.height());
        Branch branch = era.branch().after(block.block());
        return consensus.faultFor(era.voters(), certificate, branch);
    }

    /**
     * A node that began above a recovery need not have its ID, and then cannot verify the survivors' certificates. A
     * record has at most one ordinary block, which is directly below a recovery block.
     */
    private boolean mayBeOfUnknownRecovery(PastVoters voters, long height) {
        return LongStream.of(height, height + 1).filter(voters::isRecoveryBlock).anyMatch(this::lacksIdOf);
    }

    private boolean lacksIdOf(long recoveryBlock) {
        return chain.recovery().reached().stream()
                .noneMatch(id -> recoveryBlock <= id.height() && recoveryBlock > id.height() - id.seals().size());
    }
}
