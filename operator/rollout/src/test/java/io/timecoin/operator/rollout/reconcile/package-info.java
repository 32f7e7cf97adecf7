/** Tests of the transitions of a rollout. */
@NullMarked
package io.timecoin.operator.rollout.reconcile;

import org.jspecify.annotations.NullMarked;
