/** Implements the JSON-RPC methods on top of {@link NodeQuery}. */
@NullMarked
package io.timecoin.node.rpc.methods;

import org.jspecify.annotations.NullMarked;
