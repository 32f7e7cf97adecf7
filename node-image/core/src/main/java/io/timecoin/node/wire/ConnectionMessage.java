package io.timecoin.node.wire;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Signature;
import java.util.List;
import java.util.Optional;

/** Messages for the handshake, keepalive and peer exchange. */
public sealed interface ConnectionMessage extends Message {
    /**
     * The dialer's first message.
     *
     * @param magic four bytes, {@link #MAGIC} on every network
     * @param network the network's name, which reference nodes only log
     * @param node the sender's identity; reference nodes neither send nor read it
     */
    record Handshake(Bytes magic, int protocolVersion, String network, Optional<NodeHello> node)
            implements ConnectionMessage {
        /** "TIME", the magic of every network (protocol.md). */
        public static final Bytes MAGIC = Bytes.utf8("TIME");

        /** The only version of the protocol that reference nodes accept. */
        public static final int PROTOCOL_VERSION = 1;
    }

    /**
     * The reply to a handshake.
     *
     * @param messageType {@code Handshake}, or {@code Encrypt} if both sides support TLS and the handshake must restart
     *     inside it; {@code KeyUsedTwice} warns of a duplicate key
     * @param node the acceptor's identity
     * @param signature proof that the sender owns its key, over both nonces, both ids, the genesis and, on an encrypted
     *     connection, the channel binding
     */
    record Ack(String messageType, Optional<NodeHello> node, Optional<Signature> signature)
            implements ConnectionMessage {}

    record Ping(long nonce, long timestamp) implements ConnectionMessage {}

    /** The reply to the ping with the same nonce, carrying the sender's own time. */
    record Pong(long nonce, long timestamp) implements ConnectionMessage {}

    record GetPeers() implements ConnectionMessage {}

    /**
     * Addresses that the sender knows.
     *
     * @param peers addresses as {@code host} or {@code host:port}, unverified
     */
    record PeersResponse(List<String> peers) implements ConnectionMessage {
        public PeersResponse {
            peers = List.copyOf(peers);
        }
    }

    /** Defined by the protocol, but never sent. */
    record Version(
            String version,
            String commitDate,
            String commitCount,
            int protocolVersion,
            String network,
            String listenAddr,
            long timestamp,
            List<String> capabilities,
            Optional<String> walletAddress,
            Optional<String> genesisHash)
            implements ConnectionMessage {
        public Version {
            capabilities = List.copyOf(capabilities);
        }
    }
}
