package io.timecoin.node.store;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.masternode.Membership;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.sync.Checkpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Verifies that a copy of the chain, from any source, is the network's: the masternodes derived from the genesis have
 * certified its head and UTXO digest, and it contains the trusted block.
 *
 * @param recoveries the recovery records that the owner accepts
 */
public record ChainVerifier(
        Genesis genesis,
        SignatureVerifier signatures,
        Optional<Checkpoint> trusted,
        List<RecoveryId> recoveries) {

    public ChainVerifier {
        recoveries = List.copyOf(recoveries);
    }

    /**
     * Checks membership and signatures, which {@link ChainStore#verify} does not.
     *
     * @param head the copy's head, already checked against its UTXO set and the blocks below
     * @throws StoreException if the verification fails
     */
    void check(Path directory, ChainStore copy, CertifiedBlock head) {
        trusted.ifPresent(block -> {
            if (block.height() > head.height()) {
                throw StoreException.endsBelowTrusted(directory, head.height(), block.height());
            }
            copy.requireCheckpoint(block);
        });
        if (head.height() == 0) {
            return;
        }
        MembershipProof members = new MembershipProof(genesis, signatures, recoveries);
        for (long change : copy.membershipChanges(0, Integer.MAX_VALUE)) {
            if (change < head.height()) {
                verifyBlock(directory, members, block(directory, copy, change));
            }
        }
        verifyBlock(directory, members, head);
        Membership found = copy.load().membership().orElse(Membership.genesis(genesis.memberSet()));
        if (!found.equals(members.members())) {
            throw StoreException.unproven(
                    directory, head.height(), "its membership does not match its blocks");
        }
    }

    private static CertifiedBlock block(Path directory, ChainStore copy, long height) {
        return copy.block(height)
                .orElseThrow(() ->
                        StoreException.unproven(
                                directory,
                                height,
                                "it changed the masternodes, and its block is not in the copy"));
    }

    private static void verifyBlock(Path directory, MembershipProof members, CertifiedBlock block) {
        members.take(block)
                .ifPresent(fault -> {
                    throw StoreException.unproven(directory, block.height(), fault);
                });
    }
}
