package io.timecoin.node.core.consensus;

import io.timecoin.node.crypto.Hash;

/**
 * What a repair finds in the store whose blocks it replaces, besides the {@link RepairMarks}.
 *
 * @param set the number of the voter set after the head; 0 if that is unreadable
 * @param firstSet the number of the first voter set of the head's branch; 0 if that is unreadable
 * @param signedHeight the height of the signing record; 0 without a readable one
 */
public record ReplacedStore(Head head, long set, long firstSet, long signedHeight, Loss loss) {
    /** How far the store had got on the key's chain. */
    public sealed interface Head {
        /** Its last block. */
        record At(long height, Hash hash) implements Head {}

        /** It has not stored the genesis block yet. */
        record Empty() implements Head {}

        /** It may have any number of blocks. */
        record Unreadable() implements Head {}

        /** Its blocks are those of another genesis. */
        record OfAnotherChain() implements Head {}
    }

    /** What the repair leaves behind because it is damaged. */
    public enum Loss {
        NOTHING,
        /** The payments that other voters have reported in a lock handover. */
        REPORTED_PAYMENTS,
        /** Locks or votes, with the owner's consent. */
        SIGNING_STATE
    }

    /** A store that cannot be opened at all. */
    public static final ReplacedStore UNREADABLE =
            new ReplacedStore(new Head.Unreadable(), 0, 0, 0, Loss.SIGNING_STATE);
}
