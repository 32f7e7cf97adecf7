package io.timecoin.node.store.verify;

import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.ProgressListener;
import io.timecoin.node.store.codec.StoreCodec;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.error.StoreException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/**
 * The untrusted database under verification.
 *
 * @param directory names it in messages
 * @param wasVerified whether the signatures of exactly this certificate are known to be valid
 */
record Copy(
        Path directory,
        ChainStore store,
        RowReader rows,
        Predicate<CommitCertificate> wasVerified,
        ProgressListener progress) {
    /** Returns the heights below this one at which the copy says that the membership changed. */
    List<Long> changesBelow(long height) {
        return rows.keys(Column.CHANGES, StoreCodec.key(1), StoreCodec.key(height), Integer.MAX_VALUE).stream()
                .map(StoreCodec::toHeight)
                .toList();
    }

    /** Returns the lowest stored height that the copy's current membership has decided, which may be above the head. */
    long firstUnchangedHeight() {
        List<Long> changes = changesBelow(store.height() + 1);
        return Math.max(store.lowest(), changes.isEmpty() ? 1 : changes.getLast() + 1);
    }

    StoreException unproven(String why) {
        return StoreException.unprovenVoters(directory, why, firstUnchangedHeight(), store.height());
    }

    StoreException corrupt(String what) {
        return StoreException.corrupt(directory, what);
    }
}
