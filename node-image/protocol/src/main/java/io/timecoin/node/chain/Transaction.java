package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A transfer of outputs; without inputs it is the coinbase of a block (protocol.md, Types). Immutable, and equal to
 * another one with the same id.
 */
public final class Transaction {
    private final int version;
    private final List<TxInput> inputs;
    private final List<TxOutput> outputs;
    private final int lockTime;
    private final long timestamp;
    private final List<OutPoint> spends;
    private final long size;

    /** Nothing until somebody asks for it; two threads that ask at once find the same. */
    private Optional<Hash> txid = Optional.empty();

    /**
     * A transfer.
     *
     * @param version unsigned 32 bits
     * @param lockTime unsigned 32 bits, without meaning
     * @param timestamp seconds since 1970
     */
    public Transaction(
            int version,
            List<TxInput> inputs,
            List<TxOutput> outputs,
            int lockTime,
            long timestamp) {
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

    /** Bytes of its binary form. */
    long size() {
        return size;
    }

    /** The transaction's identity: SHA-256 over its whole binary form (protocol.md, Types). Computed once. */
    public Hash txid() {
        Optional<Hash> known = txid;
        if (known.isEmpty()) {
            known = Optional.of(Sha256.hash(Bincode.encode(this)));
            txid = known;
        }
        return known.get();
    }

    /** The same transfer with other scripts in its inputs, made from the index of each. */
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
