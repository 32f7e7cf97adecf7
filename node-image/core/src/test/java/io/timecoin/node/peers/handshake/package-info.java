/** Tests of this package. */
@NullMarked
package io.timecoin.node.peers.handshake;

import org.jspecify.annotations.NullMarked;
