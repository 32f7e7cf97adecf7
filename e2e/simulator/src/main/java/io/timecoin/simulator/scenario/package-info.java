/** Defines the scenarios of the simulator: scripts of faults and the progress that must follow them. */
@NullMarked
package io.timecoin.simulator.scenario;

import org.jspecify.annotations.NullMarked;
