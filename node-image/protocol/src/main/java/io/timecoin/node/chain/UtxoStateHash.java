package io.timecoin.node.chain;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Computes the UTXO set hash of protocol v1 (protocol.md, Blocks). It reads every output, so it runs only on request;
 * certificates sign the {@link UtxoAccumulator} instead.
 */
public final class UtxoStateHash {
    /** Orders outputs by their index as a decimal string: 10 comes before 9. */
    private static final Comparator<Utxo> TEXT_ORDER =
            Comparator.comparing(utxo -> Integer.toUnsignedString(utxo.outpoint().vout()));

    private final Sha256.Running digest = new Sha256.Running();

    /** Outputs of one transaction, which may come in any order. */
    private final List<Utxo> siblings = new ArrayList<>();

    /** Adds the next output. Outputs must arrive sorted by transaction ID. */
    public void add(Utxo utxo) {
        if (!siblings.isEmpty() && !siblings.getFirst().outpoint().txid().equals(utxo.outpoint().txid())) {
            digestSiblings();
        }
        siblings.add(utxo);
    }

    /** Returns the hash. Nothing may be added afterwards. */
    public Hash end() {
        digestSiblings();
        return digest.end();
    }

    private void digestSiblings() {
        siblings.sort(TEXT_ORDER);
        for (Utxo utxo : siblings) {
            digest.add(Bincode.encode(utxo.outpoint())).add(LittleEndian.u64(utxo.value())).add(utxo.scriptPubkey());
        }
        siblings.clear();
    }
}
