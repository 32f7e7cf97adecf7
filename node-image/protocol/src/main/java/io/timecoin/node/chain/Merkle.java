package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the Merkle root of a block's transactions (protocol.md, Types), one leaf at a time, so that a large block
 * can be hashed in slices. Not thread-safe.
 */
public final class Merkle {
    /** The roots of the complete subtrees so far, largest first: one for each bit that is set in {@link #leaves}. */
    private final List<Hash> subtrees = new ArrayList<>();

    private int leaves;

    Merkle() {}

    /** Returns the root over the transaction IDs, in order. */
    public static Hash rootOf(List<Transaction> transactions) {
        return root(transactions.stream().map(Transaction::txid).toList());
    }

    /** Returns the root over the leaves: the leaf itself if there is one, and 32 zero bytes if there are none. */
    public static Hash root(List<Hash> leaves) {
        Merkle tree = new Merkle();
        leaves.forEach(tree::add);
        return tree.root();
    }

    void add(Hash leaf) {
        Hash node = leaf;
        for (int index = leaves++; index % 2 == 1; index /= 2) {
            node = parent(subtrees.removeLast(), node);
        }
        subtrees.add(node);
    }

    /** Returns the root over the leaves so far. The last node of an odd level is paired with itself. */
    Hash root() {
        if (leaves == 0) {
            return Hash.ZERO;
        }
        int next = subtrees.size() - 1;
        Hash node = subtrees.get(next);
        int width = leaves >> Integer.numberOfTrailingZeros(leaves);
        for (; width > 1; width = Math.ceilDiv(width, 2)) {
            node = parent(width % 2 == 1 ? node : subtrees.get(--next), node);
        }
        return node;
    }

    private static Hash parent(Hash left, Hash right) {
        return Sha256.hash(left.bytes(), right.bytes());
    }
}
