/** Defines blocks, transactions, the UTXO set, rewards and the genesis, and their validation rules. */
@NullMarked
package io.timecoin.node.chain;

import org.jspecify.annotations.NullMarked;
