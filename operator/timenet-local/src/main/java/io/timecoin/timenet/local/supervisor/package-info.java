/** The reconcile loop of a local network, which polls the masternodes and performs rollout actions. */
@NullMarked
package io.timecoin.timenet.local.supervisor;

import org.jspecify.annotations.NullMarked;
