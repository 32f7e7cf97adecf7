package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * An immutable transaction; one without inputs is a coinbase (protocol.md, Types). Transactions with the same ID are
 * equal.
 */
public final class Transaction {
    private final int version;
    private final List<TxInput> inputs;
    private final List<TxOutput> outputs;
    private final int lockTime;
    private final long timestamp;
    private final List<OutPoint> spends;
    private final long size;

    /** Computed lazily. The race between threads is benign, because both compute the same value. */
    private Optional<Hash> txid = Optional.empty();

    /**
     * Creates a transaction.
     *
     * @param version unsigned 32 bits
     * @param lockTime unsigned 32 bits, not interpreted
     * @param timestamp seconds since 1970
     */
    public Transaction(int version, List<TxInput> inputs, List<TxOutput> outputs, int lockTime, long timestamp) {
        this.version = version;
        this.inputs = List.copyOf(inputs);
        this.outputs = List.copyOf(outputs);
        this.lockTime = lockTime;
        this.timestamp = timestamp;
        OutPoint[] spent = new OutPoint[this.inputs.size()];
        for (int i = 0; i < spent.length; i++) {
            spent[i] = this.inputs.get(i).previousOutput();
        }
        this.spends = List.of(spent);
        this.size = Bincode.size(this.inputs, this.outputs);
    }

    public int version() {
        return version;
    }

    public List<TxInput> inputs() {
        return inputs;
    }

    public List<TxOutput> outputs() {
        return outputs;
    }

    public int lockTime() {
        return lockTime;
    }

    /** Seconds since 1970. */
    public long timestamp() {
        return timestamp;
    }

    /** The outputs that it spends, in the order of its inputs. */
    public List<OutPoint> spends() {
        return spends;
    }

    /** The serialized size in bytes. */
    long size() {
        return size;
    }

    /** Returns the transaction ID: the SHA-256 of the whole serialized transaction (protocol.md, Types). Cached. */
    public Hash txid() {
        Optional<Hash> known = txid;
        if (known.isEmpty()) {
            known = Optional.of(Sha256.hash(Bincode.encode(this)));
            txid = known;
        }
        return known.get();
    }

    /** Returns a copy whose input scripts are computed from each input's index. */
    Transaction withScripts(IntFunction<Bytes> script) {
        List<TxInput> scripted =
                IntStream.range(0, inputs.size())
                        .mapToObj(index -> inputs.get(index).withScript(script.apply(index)))
                        .toList();
        return new Transaction(version, scripted, outputs, lockTime, timestamp);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Transaction that && txid().equals(that.txid());
    }

    @Override
    public int hashCode() {
        return txid().hashCode();
    }

    @Override
    public String toString() {
        return "Transaction[%s: %s, %s]".formatted(txid(), inputs, outputs);
    }
}
