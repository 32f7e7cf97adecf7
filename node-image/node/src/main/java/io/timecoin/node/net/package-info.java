/** The peer-to-peer transport: listening, dialling, framing, TLS, bounded queues and graceful closes. */
@NullMarked
package io.timecoin.node.net;

import org.jspecify.annotations.NullMarked;
