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

    /** The levels from the leaves to the root. A node is the step that its sibling takes, which all paths share. */
    private final List<MerklePath.Step[]> levels = new ArrayList<>();

    /** The leaves are the approvals and then the claims, together 1 to {@link ApprovalBatch#MAX_TRANSACTIONS}. */
    ApprovalTree(List<Hash> txids, List<Hash> claims) {
        int leaves = txids.size() + claims.size();
        if (leaves == 0 || leaves > ApprovalBatch.MAX_TRANSACTIONS) {
            throw new IllegalArgumentException(
                    "approvals are of 1 to %d transactions, not %d".formatted(ApprovalBatch.MAX_TRANSACTIONS, leaves));
        }
        this.txids = List.copyOf(txids);
        this.claims = List.copyOf(claims);
        MerklePath.Step[] level = new MerklePath.Step[leaves];
        for (int i = 0; i < leaves; i++) {
            level[i] = at(i, i < txids.size() ? leaf(this.txids.get(i)) : claimLeaf(this.claims.get(i - txids.size())));
        }
        levels.add(level);
        while (level.length > 1) {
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
        return levels.getLast()[0].sibling();
    }

    /** Returns the Merkle path from the leaf at an index to the root. */
    MerklePath path(int index) {
        List<MerklePath.Step> steps = new ArrayList<>(levels.size());
        int at = index;
        for (MerklePath.Step[] level : levels) {
            int sibling = at ^ 1;
            if (sibling < level.length) {
                steps.add(level[sibling]);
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

    private static MerklePath.Step[] parents(MerklePath.Step[] level) {
        MerklePath.Step[] parents = new MerklePath.Step[Math.ceilDiv(level.length, 2)];
        for (int i = 0; i < level.length; i += 2) {
            Hash left = level[i].sibling();
            parents[i / 2] = at(i / 2, i + 1 < level.length ? node(left, level[i + 1].sibling()) : left);
        }
        return parents;
    }

    private static MerklePath.Step at(int index, Hash hash) {
        return new MerklePath.Step(index % 2 == 0, hash);
    }
}
