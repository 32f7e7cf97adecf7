package io.timecoin.node.peers.handshake;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.Handshake;
import io.timecoin.node.wire.NodeHello;

/** The dialer's messages of a plaintext handshake, for tests that write to sockets directly. */
public final class DialerMessages {
    private final HandshakeRules rules;

    public DialerMessages(LocalNode dialer, SignatureVerifier verifier) {
        this.rules = new HandshakeRules(dialer, dialer::listenAddress, Encryption.OFF, verifier);
    }

    /** The first line. */
    public Handshake opening(Bytes nonce) {
        return rules.opening(nonce);
    }

    /** The proof of identity, in answer to the acceptor. */
    public Ack proof(Bytes nonce, NodeHello acceptor) {
        return rules.proof(nonce, acceptor, new LinkState.Plain());
    }
}
