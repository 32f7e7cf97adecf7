package io.timecoin.node.certificate.recovery;

import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.masternode.Membership;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What one survivor knows of a halted chain (consensus.md, Recovery).
 *
 * @param survivors the nodes that recover together, including the author
 * @param intact whether the author's store holds everything that its key has signed
 * @param head the author's highest committed block
 * @param membership after that block
 * @param prevoted the block above the head for which the author last saw a quorum of prevotes
 * @param signedRecord the record that the author has signed, while some of its blocks lie above the head
 * @param handover number of the newest set for which the author has taken over the locks
 * @param locks the payments that the author has locked and that are in no block
 */
public record Statement(
        PublicKey author,
        SortedSet<NodeId> survivors,
        boolean intact,
        BlockHeader head,
        Membership membership,
        Optional<Prevoted> prevoted,
        Optional<RecoveryRecord> signedRecord,
        long handover,
        List<Locked> locks) {

    private static final Bytes DOMAIN = Bytes.utf8("TIME recovery statement/1\n");

    public Statement {
        survivors = Collections.unmodifiableSortedSet(new TreeSet<>(survivors));
        locks = List.copyOf(locks);
    }

    /** A block with the prevotes of a quorum in one round. */
    public record Prevoted(int round, Block block, List<CommitSignature> prevotes) {
        public Prevoted {
            prevotes = List.copyOf(prevotes);
        }
    }

    /**
     * A locked payment.
     *
     * @param isFinal whether the author holds its finality certificate
     */
    public record Locked(Transaction transaction, boolean isFinal) {}

    /** The height of the author's head. */
    public long height() {
        return head.height();
    }

    /** Signs it. The author must have stopped voting and approving, durably, before the result leaves it. */
    public SignedStatement sign(Hash chainId, Signer signer) {
        return new SignedStatement(this, signer.sign(signedBytes(chainId)));
    }

    Bytes signedBytes(Hash chainId) {
        return Sha256.hash(DOMAIN, chainId.bytes(), toBytes()).bytes();
    }

    /** The binary form, in the manner of protocol.md, Types. */
    public Bytes toBytes() {
        return StatementCodec.write(out -> out.statement(this));
    }

    /**
     * Reads what {@link #toBytes} wrote.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static Statement fromBytes(Bytes image) {
        return StatementCodec.read(image, StatementCodec.Reader::statement);
    }
}
