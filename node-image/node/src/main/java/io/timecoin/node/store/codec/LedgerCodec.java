package io.timecoin.node.store.codec;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BincodeReader;
import io.timecoin.node.chain.BincodeWriter;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.OutputOwner;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.store.query.TransactionLocation;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes and decodes the keys and values of transactions and outputs. Decoders throw {@link IllegalArgumentException}
 * on malformed input.
 */
public final class LedgerCodec {
    private static final int OUT_POINT_BYTES = Hash.LENGTH + Integer.BYTES;
    public static final int LOCATION_BYTES = Long.BYTES + Integer.BYTES;
    private static final int MIN_UTXO_BYTES = Long.BYTES;

    private LedgerCodec() {}

    /**
     * Returns an owner's key prefix. The leading script length keeps the keys of different owners apart.
     *
     * @param scriptPubkey the script of an output, or of a plain payment to its owner; they differ only for collateral
     */
    public static Bytes ownerPrefix(Bytes scriptPubkey) {
        Bytes script = OutputOwner.account(scriptPubkey);
        ByteBuffer length = ByteBuffer.allocate(Integer.BYTES).putInt(script.length());
        return Bytes.of(length.array()).concat(script);
    }

    /** Returns the owner index key of a bincode-encoded outpoint. */
    public static Bytes ownerKey(Bytes scriptPubkey, Bytes outpoint) {
        return ownerPrefix(scriptPubkey).concat(outpoint);
    }

    /** Returns the key of a bincode-encoded output: the outpoint with which it begins. */
    public static Bytes outputKey(Bytes output) {
        return output.slice(0, OUT_POINT_BYTES);
    }

    /** Returns the smallest key that sorts after the given one. */
    public static Bytes after(Bytes key) {
        return key.concat(Bytes.of((byte) 0));
    }

    /** The outpoint at the end of an owner's key. */
    public static OutPoint outpointOf(Bytes ownerKey) {
        return Bincode.decodeOutPoint(tail(ownerKey, OUT_POINT_BYTES));
    }

    /** Encodes a location so that keys sort in chain order. */
    public static Bytes location(TransactionLocation location) {
        return Bytes.of(
                ByteBuffer.allocate(LOCATION_BYTES)
                        .putLong(location.height())
                        .putInt(location.index())
                        .array());
    }

    public static TransactionLocation toLocation(Bytes image) {
        if (image.length() != LOCATION_BYTES) {
            throw new IllegalArgumentException("a place has " + LOCATION_BYTES + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(image.toArray());
        return new TransactionLocation(in.getLong(), in.getInt());
    }

    /** Returns the location at the end of a history key. */
    public static TransactionLocation locationOf(Bytes historyKey) {
        return toLocation(tail(historyKey, LOCATION_BYTES));
    }

    public static Bytes spent(UtxoState.Confirmed spent) {
        return new BincodeWriter()
                .raw(spent.txid().bytes())
                .u64(spent.blockHeight())
                .u64(spent.confirmedAt())
                .toBytes();
    }

    public static UtxoState.Confirmed toSpent(Bytes image) {
        return BincodeReader.readAll(
                image, in -> new UtxoState.Confirmed(in.hash(), in.u64(), in.u64()));
    }

    public static Bytes lock(OutputLock lock) {
        return new BincodeWriter().raw(lock.txid().bytes()).u64(lock.lockedAt()).toBytes();
    }

    public static OutputLock toLock(Bytes image) {
        return BincodeReader.readAll(image, in -> new OutputLock(in.hash(), in.u64()));
    }

    public static Bytes undo(List<Utxo> spent) {
        return undoOfEncoded(spent.stream().map(Bincode::encode).toList());
    }

    /** Like {@link #undo}, for outputs that are encoded already. */
    public static Bytes undoOfEncoded(List<Bytes> rows) {
        BincodeWriter out =
                new BincodeWriter(
                        Long.BYTES
                                + rows.stream()
                                        .mapToLong(row -> (long) Long.BYTES + row.length())
                                        .sum());
        return out.list(rows, out::bytes).toBytes();
    }

    public static List<Utxo> toUndo(Bytes image) {
        return BincodeReader.readAll(
                image, in -> in.list(MIN_UTXO_BYTES, () -> Bincode.decodeUtxo(in.bytes())));
    }

    private static Bytes tail(Bytes key, int length) {
        return key.slice(key.length() - length, key.length());
    }
}
