package io.timecoin.node.store.verify;

import io.timecoin.node.sync.Checkpoint;

/** Whether a restore would accept an intact copy. */
public sealed interface CopyVerdict {
    /** Returns the number of heights in the copy, including pruned ones. */
    long heights();

    /** A restore with the same settings accepts it, and needs no trusted block. */
    record Verified(long heights) implements CopyVerdict {}

    /** A restore does not accept it as it is. */
    sealed interface Unproven extends CopyVerdict {
        /** Returns the cause and what a restore needs, as a clause that begins with "unproven". */
        String describe();
    }

    /**
     * A restore accepts it once its head is the trusted block.
     *
     * @param needsTrustedVoters whether the head does not commit to the voters, so that the owner must trust them too
     */
    record NeedsTrustedBlock(Checkpoint head, String problem, boolean needsTrustedVoters) implements Unproven {
        @Override
        public long heights() {
            return head.height() + 1;
        }

        @Override
        public String describe() {
            return "unproven: %s; restore it with --set sync.trustedHeight=%d --set sync.trustedHash=%s%s"
                    .formatted(
                            problem, head.height(), head.hash().toHex(), needsTrustedVoters ? " --trust-voters" : "");
        }
    }

    /** A restore refuses it even then. */
    record Refused(long heights, String problem) implements Unproven {
        @Override
        public String describe() {
            return "unproven, and a restore refuses it: " + problem;
        }
    }
}
