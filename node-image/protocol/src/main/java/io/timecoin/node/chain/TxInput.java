package io.timecoin.node.chain;

import io.timecoin.node.crypto.Bytes;

/**
 * A transaction input: the spent outpoint and its owner's signature (protocol.md, Types).
 *
 * @param scriptSig a {@link SpendProof}
 * @param sequence unsigned 32 bits, not interpreted
 */
public record TxInput(OutPoint previousOutput, Bytes scriptSig, int sequence) {
    TxInput withScript(Bytes script) {
        return new TxInput(previousOutput, script, sequence);
    }
}
