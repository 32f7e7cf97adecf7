/**
 * Decides which payments a node takes and approves first, so that no payer can stop the others. These are local policies: they never
 * change a lock or the validity of a payment.
 */
@NullMarked
package io.timecoin.node.finality.admission;

import org.jspecify.annotations.NullMarked;
