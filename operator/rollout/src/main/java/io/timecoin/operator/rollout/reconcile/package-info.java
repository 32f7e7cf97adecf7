/** Contains the input, working state, safety checks, actions and events of one reconcile. */
@NullMarked
package io.timecoin.operator.rollout.reconcile;

import org.jspecify.annotations.NullMarked;
