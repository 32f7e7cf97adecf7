/**
 * The mempool policy: decides which payments a node accepts and which it approves first, so that no payer can block the
 * others. These are local policies, which never change a lock or the validity of a payment. They are unrelated to the
 * admission of masternodes.
 */
@NullMarked
package io.timecoin.node.finality.admission;

import org.jspecify.annotations.NullMarked;
