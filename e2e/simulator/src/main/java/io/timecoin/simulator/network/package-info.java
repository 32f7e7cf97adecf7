/** Simulates nodes, links, disks, CPUs and time, with the faults that can be injected into them. */
@NullMarked
package io.timecoin.simulator.network;

import org.jspecify.annotations.NullMarked;
