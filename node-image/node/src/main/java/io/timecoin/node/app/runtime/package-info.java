/**
 * Runs a node: wires the store, the sockets and the RPC server to the event loop that performs the effects of the core.
 */
@NullMarked
package io.timecoin.node.app.runtime;

import org.jspecify.annotations.NullMarked;
