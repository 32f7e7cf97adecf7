/**
 * Instant finality of transactions. {@link io.timecoin.node.finality.Finality} is the state machine that turns events
 * into effects; the subpackages hold its parts.
 */
@NullMarked
package io.timecoin.node.finality;

import org.jspecify.annotations.NullMarked;
