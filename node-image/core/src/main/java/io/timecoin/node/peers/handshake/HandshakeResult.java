package io.timecoin.node.peers.handshake;

import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.wire.NodeHello;

/** The result of checking a handshake message. */
public sealed interface HandshakeResult {
    /** The peer supports the extended handshake, and this message passed its checks. */
    record Accepted(NodeHello hello) implements HandshakeResult {}

    /** The peer is a reference node: it speaks protocol v1 without the {@code node} field. */
    record Reference() implements HandshakeResult {}

    /** Both sides support encryption: start TLS, then restart the handshake. */
    record Encrypt() implements HandshakeResult {}

    record Refused(CloseReason reason, String detail) implements HandshakeResult {}
}
