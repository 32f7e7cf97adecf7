/** Decides which masternodes join, leave and hibernate, and when that goes ahead of a rollout. */
@NullMarked
package io.timecoin.operator.rollout.scaling;

import org.jspecify.annotations.NullMarked;
