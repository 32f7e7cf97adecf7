/** Simulates the parties that act on a network: coin owners, masternode owners and the operator. */
@NullMarked
package io.timecoin.simulator.actor;

import org.jspecify.annotations.NullMarked;
