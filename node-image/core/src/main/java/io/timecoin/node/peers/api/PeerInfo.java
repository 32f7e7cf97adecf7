package io.timecoin.node.peers.api;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import java.util.List;
import java.util.Optional;

/**
 * Describes the peer at the other end of a ready connection.
 *
 * @param publicKey authenticated by the handshake; a reference node has none
 * @param name the configured name, else the name that the peer announced, else empty
 * @param address the peer's dial address if known, else the connection's remote address
 * @param version the peer's software version, or empty
 * @param encrypted whether the connection uses TLS
 * @param capabilities as announced by the peer; none for a reference node
 */
public record PeerInfo(
        Optional<PublicKey> publicKey,
        String name,
        PeerAddress address,
        Direction direction,
        boolean encrypted,
        String version,
        List<String> capabilities) {
    public PeerInfo {
        capabilities = List.copyOf(capabilities);
    }

    /** Returns the authenticated identity; a reference node has none. */
    public Optional<NodeId> nodeId() {
        return publicKey.map(NodeId::of);
    }

    /** Whether the peer speaks only protocol v1 and must not be sent anything else (protocol.md, Reference nodes). */
    public boolean isReference() {
        return publicKey.isEmpty();
    }

    /**
     * Whether the peer loses parts of long lines, treats the rest as garbage and bans this node. A reference node does
     * so on connections that it accepted, the only ones on which it sends requests (protocol.md, Reference nodes).
     */
    public boolean requiresShortLines() {
        return isReference() && direction == Direction.OUTBOUND;
    }

    /** Whether the peer announced the capability. */
    public boolean hasCapability(String capability) {
        return capabilities.contains(capability);
    }
}
