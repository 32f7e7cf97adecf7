/** The clock, links, timers and seeds that the simulations of the state machines share. */
@NullMarked
package io.timecoin.node.simulation;

import org.jspecify.annotations.NullMarked;
