/** Tests of rollout planning. */
@NullMarked
package io.timecoin.operator.rollout.plan;

import org.jspecify.annotations.NullMarked;
