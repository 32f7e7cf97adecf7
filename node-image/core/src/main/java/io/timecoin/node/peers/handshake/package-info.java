/** Builds and validates handshake messages, including identity proofs and the TLS upgrade. */
@NullMarked
package io.timecoin.node.peers.handshake;

import org.jspecify.annotations.NullMarked;
