/**
 * Simulates a faulty voter that does everything nearly right, so that only one check can refuse each of its messages.
 */
@NullMarked
package io.timecoin.simulator.forgery;

import org.jspecify.annotations.NullMarked;
