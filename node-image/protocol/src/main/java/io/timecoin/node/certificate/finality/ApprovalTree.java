package io.timecoin.node.certificate.finality;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The Merkle tree over the transactions of an approval batch (finality.md). Approvals, claims and inner nodes are
 * domain-separated, and a node without a sibling is promoted unchanged, so no other list has the same root.
 */
public final class ApprovalTree {
    private static final Bytes LEAF = Bytes.of((byte) 0);
    private static final Bytes NODE = Bytes.of((byte) 1);

    private static final Bytes CLAIM = Bytes.of((byte) 2);

    private final List<Hash> txids;
    private final List<Hash> claims;

    /** The levels of the tree, from the leaves to the root. */
    private final List<List<Hash>> levels = new ArrayList<>();

    /** The leaves are the approvals and then the claims, together 1 to {@link ApprovalBatch#MAX_TRANSACTIONS}. */
    ApprovalTree(List<Hash> txids, List<Hash> claims) {
        int leaves = txids.size() + claims.size();
        if (leaves == 0 || leaves > ApprovalBatch.MAX_TRANSACTIONS) {
            throw new IllegalArgumentException(
                    "approvals are of 1 to %d transactions, not %d".formatted(ApprovalBatch.MAX_TRANSACTIONS, leaves));
        }
        this.txids = List.copyOf(txids);
        this.claims = List.copyOf(claims);
        List<Hash> level = new ArrayList<>(leaves);
        for (Hash txid : txids) {
            level.add(leaf(txid));
        }
        for (Hash txid : claims) {
            level.add(claimLeaf(txid));
        }
        levels.add(level);
        while (level.size() > 1) {
            level = parents(level);
            levels.add(level);
        }
    }

    /** Returns the IDs of the approved transactions in leaf order. */
    List<Hash> txids() {
        return txids;
    }

    List<Hash> claims() {
        return claims;
    }

    public Hash root() {
        return levels.getLast().getFirst();
    }

    /** Returns the Merkle path from the leaf at an index to the root. */
    MerklePath path(int index) {
        List<MerklePath.Step> steps = new ArrayList<>(levels.size());
        int at = index;
        for (List<Hash> level : levels) {
            int sibling = at ^ 1;
            if (sibling < level.size()) {
                steps.add(new MerklePath.Step(sibling < at, level.get(sibling)));
            }
            at /= 2;
        }
        return new MerklePath(steps);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ApprovalTree that && txids.equals(that.txids) && claims.equals(that.claims);
    }

    @Override
    public int hashCode() {
        return Objects.hash(txids, claims);
    }

    @Override
    public String toString() {
        return claims.isEmpty() ? txids.toString() : txids + " and the claims " + claims;
    }

    public static Hash leaf(Hash txid) {
        return Sha256.hash(LEAF, txid.bytes());
    }

    /** A claim has a prefix of its own, or a quorum of claims would verify as a finality certificate. */
    public static Hash claimLeaf(Hash txid) {
        return Sha256.hash(CLAIM, txid.bytes());
    }

    public static Hash node(Hash left, Hash right) {
        return Sha256.hash(NODE, left.bytes(), right.bytes());
    }

    private static List<Hash> parents(List<Hash> level) {
        List<Hash> parents = new ArrayList<>();
        for (int i = 0; i < level.size(); i += 2) {
            parents.add(i + 1 < level.size() ? node(level.get(i), level.get(i + 1)) : level.get(i));
        }
        return parents;
    }
}
