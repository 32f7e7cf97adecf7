/** Tests of the rollout gates. */
@NullMarked
package io.timecoin.operator.rollout.gates;

import org.jspecify.annotations.NullMarked;
