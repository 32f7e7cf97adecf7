package io.timecoin.node.peers.handshake;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.wire.NodeHello;
import java.util.Optional;

/**
 * The data that each side signs to prove its identity (protocol.md, Handshake).
 *
 * <p>The two nonces prevent replay on another connection, the role prevents reflection by the other side, and the ids
 * and genesis bind the proof to these nodes and this network. On an encrypted connection it includes the channel
 * binding, which differs between the two sessions of a man in the middle. All parts but the first have a fixed length.
 */
record HandshakeProof(NodeHello dialer, NodeHello acceptor, Hash genesis, Optional<Bytes> binding) {
    private static final Bytes DOMAIN = Bytes.utf8("TIMECOIN_HANDSHAKE:");
    private static final Bytes DIALER = Bytes.of((byte) 'D');
    private static final Bytes ACCEPTOR = Bytes.of((byte) 'A');

    Bytes ofDialer() {
        return signedBytes(DIALER);
    }

    Bytes ofAcceptor() {
        return signedBytes(ACCEPTOR);
    }

    private Bytes signedBytes(Bytes role) {
        return Sha256.hash(
                        DOMAIN,
                        role,
                        dialer.nonce(),
                        acceptor.nonce(),
                        dialer.id().bytes(),
                        acceptor.id().bytes(),
                        genesis.bytes(),
                        binding.orElse(Bytes.EMPTY))
                .bytes();
    }
}
