/**
 * Generates scenarios from a seed: all that faults, payers and owners can do, in combinations that nobody has scripted.
 */
@NullMarked
package io.timecoin.simulator.generator;

import org.jspecify.annotations.NullMarked;
