package io.timecoin.node.finality.api;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;

/**
 * A masternode's commitment to approve only this transaction as the spender of an output.
 *
 * @param lockedAt Unix time in seconds. A payment that was final in the backup of a rewind has the number of the
 *     branch's first voter set instead, which no clock reaches
 */
public record OutputLock(Hash txid, long lockedAt) {
    private static final Bytes CONTESTED = Bytes.utf8("TIME contested/1\n");

    /** Returns a lock that blocks every spend of the output, by naming a txid that cannot exist. */
    public static OutputLock contested(OutPoint outpoint, long lockedAt) {
        return new OutputLock(Sha256.hash(CONTESTED, Bincode.encode(outpoint)), lockedAt);
    }

    /** Whether this lock blocks every spend of the output. */
    public boolean isContested(OutPoint outpoint) {
        return equals(contested(outpoint, lockedAt));
    }
}
