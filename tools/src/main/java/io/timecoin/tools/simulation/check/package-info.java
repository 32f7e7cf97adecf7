/** Runs a simulation under invariant checks, and traces or hashes its effects. */
@NullMarked
package io.timecoin.tools.simulation.check;

import org.jspecify.annotations.NullMarked;
