/**
 * Simulates whole nodes under a virtual clock, network and disk (node-image/FAULTS.md).
 *
 * <p>A {@code Scenario} is a script of faults and progress expectations for a simulated network. A seed decides every
 * random choice, so equal seeds give identical runs. Invariants are checked on every effect of every node. {@link
 * io.timecoin.simulator.Simulate} runs scenarios from the command line. Signatures are keyed hashes; everything else is
 * the real node.
 */
@NullMarked
package io.timecoin.simulator;

import org.jspecify.annotations.NullMarked;
