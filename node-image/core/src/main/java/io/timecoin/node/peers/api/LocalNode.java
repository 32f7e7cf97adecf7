package io.timecoin.node.peers.api;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.wire.NodeHello;
import java.util.List;
import java.util.Optional;

/**
 * The identity and properties that this node announces to its peers.
 *
 * @param network the network's name, e.g. {@code Testnet}; all peers except reference nodes must send the same
 * @param startMillis when this process started, as Unix time in milliseconds
 * @param listenAddress where peers can dial this node, if known
 */
public record LocalNode(
        Signer signer,
        String name,
        String version,
        String network,
        Hash genesis,
        long startMillis,
        List<String> capabilities,
        Optional<PeerAddress> listenAddress) {
    public LocalNode {
        capabilities = List.copyOf(capabilities);
    }

    public NodeId id() {
        return NodeId.of(signer.publicKey());
    }

    /** Builds this node's hello for a connection, with the given nonce and advertised address. */
    public NodeHello hello(Bytes nonce, Optional<PeerAddress> address) {
        return new NodeHello(
                signer.publicKey(),
                startMillis,
                version,
                genesis,
                capabilities,
                nonce,
                name,
                address.map(PeerAddress::toString).orElse(""));
    }
}
