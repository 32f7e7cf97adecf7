/** Persists blocks, certificates, the UTXO set and the consensus record, with atomic writes and checks on opening. */
@NullMarked
package io.timecoin.node.store;

import org.jspecify.annotations.NullMarked;
