/** Tracks which voters are reachable, and relays the messages of those without a direct connection. */
@NullMarked
package io.timecoin.node.core.peers;

import org.jspecify.annotations.NullMarked;
