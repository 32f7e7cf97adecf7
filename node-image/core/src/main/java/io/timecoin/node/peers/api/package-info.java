/** The inputs and outputs of the peer table: settings, events, effects and snapshots. */
@NullMarked
package io.timecoin.node.peers.api;

import org.jspecify.annotations.NullMarked;
