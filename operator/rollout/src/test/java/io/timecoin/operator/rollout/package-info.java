/** Tests of the rollout core. */
@NullMarked
package io.timecoin.operator.rollout;

import org.jspecify.annotations.NullMarked;
