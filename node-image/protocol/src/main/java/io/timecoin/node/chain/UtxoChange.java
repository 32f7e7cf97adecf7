package io.timecoin.node.chain;

/** One change to the UTXO set: an output is created or spent. */
public sealed interface UtxoChange {
    /** The output that is created or spent. */
    Utxo utxo();

    record Created(Utxo utxo) implements UtxoChange {}

    record Spent(Utxo utxo) implements UtxoChange {}
}
