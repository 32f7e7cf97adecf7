/** Contains the health checks that each wave, and finally the whole network, must pass. */
@NullMarked
package io.timecoin.operator.rollout.gates;

import org.jspecify.annotations.NullMarked;
