/** Tests of the handshake. */
@NullMarked
package io.timecoin.node.peers.handshake;

import org.jspecify.annotations.NullMarked;
