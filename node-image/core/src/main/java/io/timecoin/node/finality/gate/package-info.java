/** Decides whether this node's key may approve payments and report locks. */
@NullMarked
package io.timecoin.node.finality.gate;

import org.jspecify.annotations.NullMarked;
