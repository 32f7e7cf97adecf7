package io.timecoin.node.store;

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
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes and decodes the keys and values of transactions and outputs. Decoders throw {@link IllegalArgumentException}
 * on malformed input.
 */
final class LedgerCodec {
    private static final int OUT_POINT_BYTES = Hash.LENGTH + Integer.BYTES;
    static final int PLACE_BYTES = Long.BYTES + Integer.BYTES;
    private static final int LEAST_UTXO_BYTES = Long.BYTES;

    private LedgerCodec() {}

    /**
     * Returns an owner's key prefix. The leading script length keeps the keys of different owners apart.
     *
     * @param scriptPubkey the script of an output, or of a plain payment to its owner; they differ only for collateral
     */
    static Bytes ownerPrefix(Bytes scriptPubkey) {
        Bytes script = OutputOwner.account(scriptPubkey);
        ByteBuffer length = ByteBuffer.allocate(Integer.BYTES).putInt(script.length());
        return Bytes.of(length.array()).concat(script);
    }

    /** Returns the owner index key of a bincode-encoded outpoint. */
    static Bytes ownerKey(Bytes scriptPubkey, Bytes outpoint) {
        return ownerPrefix(scriptPubkey).concat(outpoint);
    }

    /** Returns the smallest key that sorts after the given one. */
    static Bytes after(Bytes key) {
        return key.concat(Bytes.of((byte) 0));
    }

    /** The outpoint at the end of an owner's key. */
    static OutPoint outpointOf(Bytes ownerKey) {
        return Bincode.decodeOutPoint(tail(ownerKey, OUT_POINT_BYTES));
    }

    /** Encodes a location so that keys sort in chain order. */
    static Bytes place(TransactionPlace place) {
        return Bytes.of(
                ByteBuffer.allocate(PLACE_BYTES)
                        .putLong(place.height())
                        .putInt(place.index())
                        .array());
    }

    static TransactionPlace toPlace(Bytes image) {
        if (image.length() != PLACE_BYTES) {
            throw new IllegalArgumentException("a place has " + PLACE_BYTES + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(image.toArray());
        return new TransactionPlace(in.getLong(), in.getInt());
    }

    /** Returns the location at the end of a history key. */
    static TransactionPlace placeOf(Bytes historyKey) {
        return toPlace(tail(historyKey, PLACE_BYTES));
    }

    static Bytes spent(UtxoState.Confirmed spent) {
        return new BincodeWriter()
                .raw(spent.txid().bytes())
                .u64(spent.blockHeight())
                .u64(spent.confirmedAt())
                .toBytes();
    }

    static UtxoState.Confirmed toSpent(Bytes image) {
        BincodeReader in = new BincodeReader(image);
        UtxoState.Confirmed spent = new UtxoState.Confirmed(in.hash(), in.u64(), in.u64());
        in.end();
        return spent;
    }

    static Bytes lock(OutputLock lock) {
        return new BincodeWriter().raw(lock.txid().bytes()).u64(lock.lockedAt()).toBytes();
    }

    static OutputLock toLock(Bytes image) {
        BincodeReader in = new BincodeReader(image);
        OutputLock lock = new OutputLock(in.hash(), in.u64());
        in.end();
        return lock;
    }

    static Bytes undo(List<Utxo> spent) {
        BincodeWriter out = new BincodeWriter();
        return out.list(spent, utxo -> out.bytes(Bincode.encode(utxo))).toBytes();
    }

    static List<Utxo> toUndo(Bytes image) {
        BincodeReader in = new BincodeReader(image);
        List<Utxo> spent = in.list(LEAST_UTXO_BYTES, () -> Bincode.decodeUtxo(in.bytes()));
        in.end();
        return spent;
    }

    private static Bytes tail(Bytes key, int length) {
        return key.slice(key.length() - length, key.length());
    }
}
