/** Composes the node's state machines into {@code NodeCore}, routes peer messages to them, and builds the status. */
@NullMarked
package io.timecoin.node.core;

import org.jspecify.annotations.NullMarked;
