/** Tests of conditions and status fields. */
@NullMarked
package io.timecoin.operator.rollout.status;

import org.jspecify.annotations.NullMarked;
