package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The immutable transaction list of a block. It caches its encoding, which the proposal's signature, each consensus
 * record and the store need within seconds. Thread-safe.
 */
final class BlockTransactions extends AbstractList<Transaction> implements RandomAccess {
    private final List<Transaction> transactions;
    private final long encodedSize;

    /** Soft, because a height keeps the blocks of all its rounds, and a full one encodes to 4 MB. */
    private volatile Reference<Bytes> encoding = new SoftReference<>(null);

    private BlockTransactions(List<Transaction> transactions) {
        this.transactions = List.copyOf(transactions);
        long bytes = Long.BYTES;
        for (Transaction transaction : this.transactions) {
            bytes += transaction.size();
        }
        this.encodedSize = bytes;
    }

    /** Returns the list itself if it is a block's, and otherwise a copy. */
    static BlockTransactions of(List<Transaction> transactions) {
        return transactions instanceof BlockTransactions own ? own : new BlockTransactions(transactions);
    }

    @Override
    public Transaction get(int index) {
        return transactions.get(index);
    }

    @Override
    public int size() {
        return transactions.size();
    }

    /** Returns the length of {@link #encoding} in bytes. */
    long encodedSize() {
        return encodedSize;
    }

    /** Returns the list in the binary format, with its length prefix. */
    Bytes encoding() {
        Bytes known = encoding.get();
        if (known == null) {
            BincodeWriter out = new BincodeWriter(encodedSize);
            known = out.list(transactions, transaction -> Bincode.write(out, transaction)).toBytes();
            encoding = new SoftReference<>(known);
        }
        return known;
    }
}
