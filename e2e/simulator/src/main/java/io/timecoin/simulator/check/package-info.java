/** Runs a simulation under invariant checks, and traces its effects. */
@NullMarked
package io.timecoin.simulator.check;

import org.jspecify.annotations.NullMarked;
