package io.timecoin.node.store;

import io.timecoin.node.core.event.Write;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.db.RowWriter;
import java.util.List;

/**
 * The part of a block's commit that was computed off the event loop. Only the block itself is on disk.
 *
 * @param rows a batch with the rows of {@link CommitWriter#putOutputs}, to which the commit adds the rest
 */
record PreparedCommit(Hash block, RowWriter rows, JournalRelease release) {
    /** Whether this is for the first block that a batch commits. */
    boolean isFor(List<Write> batch) {
        return BatchWriter.last(batch.reversed(), Write.Commit.class)
                .filter(first -> first.block().block().hash().equals(block))
                .isPresent();
    }
}
