package io.timecoin.node.store.query;

import io.timecoin.node.crypto.Hash;

/**
 * Summarizes the UTXO set after a block.
 *
 * @param block the block's hash
 * @param outputs the number of UTXOs
 * @param value their total value, in units of 10^-8 TIME
 * @param hash the UTXO set hash of protocol v1 (protocol.md, Blocks)
 */
public record UtxoSetSummary(long height, Hash block, long outputs, long value, Hash hash) {}
