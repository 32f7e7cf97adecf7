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
     *     inside it; {@code KeyUsedTwice} warns of a duplicate key, and {@code Refused} precedes a close
     * @param node the acceptor's identity
     * @param signature proof that the sender owns its key, over both nonces, both ids, the genesis and, on an encrypted
     *     connection, the channel binding
     * @param refusal only for a dialer with {@link Capability#REFUSALS}; others could take the message for success
     */
    record Ack(String messageType, Optional<NodeHello> node, Optional<Signature> signature, Optional<Refusal> refusal)
            implements ConnectionMessage {
        public Ack(String messageType, Optional<NodeHello> node, Optional<Signature> signature) {
            this(messageType, node, signature, Optional.empty());
        }
    }

    /**
     * Why the acceptor refuses a handshake. It is unauthenticated, and only for display.
     *
     * @param reason a name such as {@code WRONG_GENESIS}
     * @param detail the explanation in the acceptor's log
     */
    record Refusal(String reason, String detail) {}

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
