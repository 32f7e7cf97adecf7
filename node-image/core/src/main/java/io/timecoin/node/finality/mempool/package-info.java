/** The mempool: transactions that are not in a block yet, with their admission checks, locks and certificates. */
@NullMarked
package io.timecoin.node.finality.mempool;

import org.jspecify.annotations.NullMarked;
