/** Manages peer connections. The peer table is the state machine; the subpackages hold its parts. */
@NullMarked
package io.timecoin.node.peers;

import org.jspecify.annotations.NullMarked;
