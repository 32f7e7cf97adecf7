/** Drives the heartbeat trackers: exchanges heartbeats and attestations, and reports masternode activity. */
@NullMarked
package io.timecoin.node.core.heartbeat;

import org.jspecify.annotations.NullMarked;
