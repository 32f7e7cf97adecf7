/** Tests of the network model. */
@NullMarked
package io.timecoin.operator.rollout.network;

import org.jspecify.annotations.NullMarked;
