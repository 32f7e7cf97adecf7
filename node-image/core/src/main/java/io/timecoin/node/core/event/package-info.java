/** The events, effects and timers of the node's state machine. */
@NullMarked
package io.timecoin.node.core.event;

import org.jspecify.annotations.NullMarked;
