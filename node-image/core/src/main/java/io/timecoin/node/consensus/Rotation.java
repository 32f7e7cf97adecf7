package io.timecoin.node.consensus;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MemberSet;

/**
 * Lets the voters take turns at helping one that lags. Any one of them can, and if all did, a voter that lags because
 * it is slow would get n copies of n signatures.
 */
public final class Rotation {
    /**
     * About this many voters act in one turn, so that some of them are honest and running. In a smaller set, all do.
     */
    static final int VOTERS_PER_TURN = 8;

    private Rotation() {}

    /** Whether this node acts in a turn. It acts at least once in every ⌈n/8⌉ consecutive turns. */
    public static boolean isTurnOf(PublicKey self, MemberSet voters, long turn) {
        int groups = Math.max(1, Math.ceilDiv(voters.size() - 1, VOTERS_PER_TURN));
        return Math.floorMod(self.hashCode() + turn, groups) == 0;
    }
}
