/** The JSON-RPC protocol, independent of any method: requests, batches, notifications, parameters and errors. */
@NullMarked
package io.timecoin.node.rpc.jsonrpc;

import org.jspecify.annotations.NullMarked;
