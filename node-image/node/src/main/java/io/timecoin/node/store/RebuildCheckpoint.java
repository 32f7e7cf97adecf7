package io.timecoin.node.store;

import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.db.Column;
import io.timecoin.node.store.db.RowReader;
import io.timecoin.node.store.db.RowWriter;
import java.util.Optional;

/**
 * Records how far an unfinished rebuild has come. Each of its batches includes one.
 *
 * <p>It is a row of {@link Column#UTXOS}, because an older version begins its own rebuild by clearing that column in
 * one write, without reading it. The checkpoint therefore never outlives the rows that it describes.
 *
 * @param nextHeight the first block that is not replayed yet
 * @param outputs the UTXO set before that block
 * @param nextPage the key from which the certificate pages are not linked yet
 */
record RebuildCheckpoint(long nextHeight, UtxoAccumulator outputs, Bytes nextPage) {
    static final RebuildCheckpoint START = new RebuildCheckpoint(0, UtxoAccumulator.EMPTY, Bytes.EMPTY);

    /** Shorter than any outpoint. */
    private static final Bytes KEY = Bytes.utf8("rebuild-checkpoint");

    static boolean exists(RowReader rows) {
        return rows.get(Column.UTXOS, KEY).isPresent();
    }

    static Optional<RebuildCheckpoint> read(RowReader rows) {
        return rows.get(Column.UTXOS, KEY, () -> "the checkpoint of the rebuild", RebuildCheckpoint::decode);
    }

    private static RebuildCheckpoint decode(Bytes image) {
        return BincodeReader.readAll(
                image,
                in ->
                        new RebuildCheckpoint(
                                in.u64(), UtxoAccumulator.fromBytes(in.raw(UtxoAccumulator.BYTES)), in.bytes()));
    }

    void put(RowWriter writes) {
        writes.put(
                Column.UTXOS,
                KEY,
                new BincodeWriter().u64(nextHeight).raw(outputs.toBytes()).bytes(nextPage).toBytes());
    }

    static void delete(RowWriter writes) {
        writes.delete(Column.UTXOS, KEY);
    }
}
