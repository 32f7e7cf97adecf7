/** Utilities shared by the node's state machines. */
@NullMarked
package io.timecoin.node.step;

import org.jspecify.annotations.NullMarked;
