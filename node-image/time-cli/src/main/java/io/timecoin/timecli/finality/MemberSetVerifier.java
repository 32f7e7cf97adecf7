package io.timecoin.timecli.finality;

import io.timecoin.api.Calls;
import io.timecoin.api.RecoveryCalls;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.cli.CommandException;
import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.certificate.commit.MembershipProof;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.masternode.MemberSet;
import java.util.List;

/** Derives masternode sets from the genesis by verifying the certified blocks that a node serves. */
final class MemberSetVerifier {
    private final RpcClient node;
    private final MembershipProof proof;
    private long last;

    /** Whether the last block commits to the membership before it, which proves the one after it too. */
    private boolean isCommitted;

    /** A block whose certificate is valid for the voters that the genesis leads to. */
    record ProvenBlock(CertifiedBlock block, MemberSet voters) {}

    /** Blocks of the given {@code recoveries} are accepted although no quorum has signed them. */
    MemberSetVerifier(Genesis genesis, RpcClient node, List<RecoveryId> recoveries) {
        this.node = node;
        this.proof = new MembershipProof(genesis, new Ed25519(), recoveries);
    }

    /** For a caller that trusts the node with the genesis, and so with the recoveries of its chain. */
    static MemberSetVerifier trusting(Genesis genesis, RpcClient node) throws RpcException, InterruptedException {
        return new MemberSetVerifier(genesis, node, node.call(RecoveryCalls.state()).completed());
    }

    /**
     * Returns the masternodes of a set.
     *
     * @param number the set's number, above 0, which is the genesis set
     * @throws CommandException if the node's blocks do not prove it
     */
    MemberSet of(long number) throws RpcException, InterruptedException {
        while (proof.members().number() < number) {
            verifyChanges(number);
        }
        if (!isCommitted) {
            // The set's first block pays its masternodes, proving that no change was omitted.
            verifyBlock(last + 1);
        }
        return proof.members()
                .setOf(number)
                .orElseThrow(
                        () -> unproven("the blocks skip set " + number + ", as they do if a rewind has dropped it"));
    }

    /**
     * Returns a block above the genesis, after verifying every change of the masternodes below it.
     *
     * @throws CommandException if the node's blocks do not prove it
     */
    ProvenBlock block(long height) throws RpcException, InterruptedException {
        for (List<Long> changes = changesBelow(height); !changes.isEmpty(); changes = changesBelow(height)) {
            for (long change : changes) {
                verifyBlock(change);
            }
        }
        MemberSet voters = proof.members().afterQuiet(height - last - 1).set();
        return new ProvenBlock(verifyBlock(height), voters);
    }

    private List<Long> changesBelow(long height) throws RpcException, InterruptedException {
        return node.call(Calls.membershipChanges(last)).stream()
                .filter(change -> change > last && change < height)
                .toList();
    }

    private void verifyChanges(long number) throws RpcException, InterruptedException {
        List<Long> heights = node.call(Calls.membershipChanges(last));
        if (heights.isEmpty()) {
            throw unproven("the chain of this node has no set " + number + " of masternodes");
        }
        for (long height : heights) {
            if (proof.members().number() < number) {
                verifyBlock(height);
            }
        }
    }

    private CertifiedBlock verifyBlock(long height) throws RpcException, InterruptedException {
        CertifiedBlock block =
                new CertifiedBlock(node.call(Calls.rawBlock(height)), node.call(Calls.blockProof(height)));
        proof.take(block)
                .ifPresent(fault -> {
                    throw unproven(
                            "block "
                                    + height
                                    + ": "
                                    + fault
                                    + (block.certificate().round() == RecoveryId.ROUND
                                            ? "; it belongs to a recovery, whose ID must be given with --recovery"
                                            : ""));
                });
        last = height;
        isCommitted = BlockTerms.membershipOf(block.block()).isPresent();
        return block;
    }

    private static CommandException unproven(String why) {
        return CommandException.failed("cannot verify the masternode set: " + why);
    }
}
