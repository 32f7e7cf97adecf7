/** Builds the status of a network: its phase, members and conditions. */
@NullMarked
package io.timecoin.operator.rollout.status;

import org.jspecify.annotations.NullMarked;
