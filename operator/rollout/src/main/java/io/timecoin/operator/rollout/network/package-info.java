/** Models the observed state of a network: its masternodes, their statuses, and the resulting quorum. */
@NullMarked
package io.timecoin.operator.rollout.network;

import org.jspecify.annotations.NullMarked;
