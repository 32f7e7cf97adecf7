/** Simulates the parties that act on a network: coin owners, masternode owners, the operator and attackers. */
@NullMarked
package io.timecoin.simulator.actor;

import org.jspecify.annotations.NullMarked;
