/** Makes the platform-independent rollout and scaling decisions, from a network's desired and observed state. */
@NullMarked
package io.timecoin.operator.rollout;

import org.jspecify.annotations.NullMarked;
