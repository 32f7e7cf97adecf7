package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.ArrayList;
import java.util.List;

/**
 * An unspent transaction output (protocol.md, Types).
 *
 * @param value units of 10^-8 TIME, unsigned 64 bits
 * @param address the script as text, with invalid UTF-8 replaced
 */
public record Utxo(OutPoint outpoint, long value, Bytes scriptPubkey, String address) {
    /** Returns the UTXO for a transaction output. */
    public static Utxo of(OutPoint outpoint, TxOutput output) {
        return new Utxo(outpoint, output.value(), output.scriptPubkey(), output.scriptPubkey().toUtf8());
    }

    /** Returns the UTXOs that a transaction creates, in order. A coinbase commitment is unspendable and is skipped. */
    public static List<Utxo> createdBy(Transaction transaction) {
        Hash txid = transaction.txid();
        List<TxOutput> outputs = transaction.outputs();
        boolean isCoinbase = transaction.inputs().isEmpty();
        List<Utxo> created = new ArrayList<>(outputs.size());
        for (int vout = 0; vout < outputs.size(); vout++) {
            if (!(isCoinbase && BlockTerms.isCommitment(outputs.get(vout)))) {
                created.add(of(new OutPoint(txid, vout), outputs.get(vout)));
            }
        }
        return List.copyOf(created);
    }
}
