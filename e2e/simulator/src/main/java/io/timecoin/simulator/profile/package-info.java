/** Splits the time of a rollout into phases, for simulated and for real networks. */
@NullMarked
package io.timecoin.simulator.profile;

import org.jspecify.annotations.NullMarked;
