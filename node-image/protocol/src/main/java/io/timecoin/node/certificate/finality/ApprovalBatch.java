package io.timecoin.node.certificate.finality;

import io.timecoin.node.chain.LittleEndian;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.crypto.Signer;
import java.util.List;

/**
 * A voter's approvals and claims of several transactions with one signature, which covers the root of a Merkle tree of
 * their txids (finality.md). A certificate needs only that signature and the path to its own transaction.
 *
 * @param set number of the voter set; the approval is valid only in that set
 * @param tree the Merkle tree of the transactions; the signature covers its root
 */
public record ApprovalBatch(long set, ApprovalTree tree, PublicKey voter, Signature signature) {
    /** Maximum number of approvals and claims in one batch. */
    public static final int MAX_TRANSACTIONS = 1 << MerklePath.MAX_STEPS;

    private static final Bytes DOMAIN = Bytes.utf8("TIME approval/1\n");

    /** The position of one approval or claim in a batch. The claims follow the approvals. */
    public record Entry(ApprovalBatch batch, int index) {
        /** Returns the signature with the path to this leaf. */
        public Approval approval() {
            return new Approval(batch.voter(), batch.signature(), batch.tree().path(index));
        }
    }

    /**
     * @param txids 1 to {@link #MAX_TRANSACTIONS}
     */
    public ApprovalBatch(long set, List<Hash> txids, PublicKey voter, Signature signature) {
        this(set, txids, List.of(), voter, signature);
    }

    /** Creates a batch of 1 to {@link #MAX_TRANSACTIONS} approvals and claims. */
    public ApprovalBatch(long set, List<Hash> txids, List<Hash> claims, PublicKey voter, Signature signature) {
        this(set, new ApprovalTree(txids, claims), voter, signature);
    }

    /** Returns the IDs of the claimed transactions. */
    public List<Hash> claims() {
        return tree.claims();
    }

    /** Returns the IDs of the approved transactions. */
    public List<Hash> txids() {
        return tree.txids();
    }

    /** Signs a batch of approvals. The caller must persist the input locks before it sends the batch. */
    public static ApprovalBatch sign(Hash chainId, long set, List<Hash> txids, Signer signer) {
        return sign(chainId, set, txids, List.of(), signer);
    }

    /** Signs a batch of approvals and claims. The caller must persist both before it sends the batch. */
    public static ApprovalBatch sign(Hash chainId, long set, List<Hash> txids, List<Hash> claims, Signer signer) {
        ApprovalTree tree = new ApprovalTree(txids, claims);
        Bytes message = signedBytes(chainId, set, tree.root());
        return new ApprovalBatch(set, tree, signer.publicKey(), signer.sign(message));
    }

    /** Returns the SHA-256 of a domain tag, the chain ID, the set number and the Merkle root. */
    public static Bytes signedBytes(Hash chainId, long set, Hash root) {
        return Sha256.hash(DOMAIN, chainId.bytes(), LittleEndian.u64(set), root.bytes()).bytes();
    }
}
