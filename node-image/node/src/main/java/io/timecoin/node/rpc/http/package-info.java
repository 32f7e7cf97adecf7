/** A small HTTP/1.1 and WebSocket server on Netty, with connection limits, routing and access control. */
@NullMarked
package io.timecoin.node.rpc.http;

import org.jspecify.annotations.NullMarked;
