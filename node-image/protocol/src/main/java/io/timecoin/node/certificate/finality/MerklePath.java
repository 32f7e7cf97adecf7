package io.timecoin.node.certificate.finality;

import io.timecoin.node.crypto.Hash;
import java.util.List;

/**
 * A Merkle proof from one transaction to the signed root of its approval batch.
 *
 * @param steps from the leaf to the root
 */
public record MerklePath(List<Step> steps) {
    /** Maximum path length: a batch has at most {@link ApprovalBatch#MAX_TRANSACTIONS} leaves. */
    public static final int MAX_STEPS = 10;

    /**
     * One level of the path.
     *
     * @param left whether the sibling is the left child
     */
    public record Step(boolean left, Hash sibling) {}

    public MerklePath {
        steps = List.copyOf(steps);
    }

    /** Computes the root that this path yields for a transaction. */
    public Hash root(Hash txid) {
        return rootAbove(ApprovalTree.leaf(txid));
    }

    Hash rootAbove(Hash leaf) {
        Hash at = leaf;
        for (Step step : steps) {
            at = step.left() ? ApprovalTree.node(step.sibling(), at) : ApprovalTree.node(at, step.sibling());
        }
        return at;
    }
}
