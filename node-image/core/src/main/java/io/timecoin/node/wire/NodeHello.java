package io.timecoin.node.wire;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import java.util.List;

/**
 * A node's self-description in the extension field {@code node} of a handshake and its acknowledgement, which reference
 * nodes ignore.
 *
 * @param startMillis when the process started, as Unix time in milliseconds; distinguishes restarts
 * @param version software version, for display
 * @param genesis hash of the genesis block; peers with a different one are disconnected
 * @param capabilities such as {@link Capability#CONSENSUS}
 * @param nonce {@link #NONCE_LENGTH} fresh random bytes, which the other side signs
 * @param name display name
 * @param listenAddress {@code host:port} at which the node can be dialled, or empty
 */
public record NodeHello(
        PublicKey publicKey,
        long startMillis,
        String version,
        Hash genesis,
        List<String> capabilities,
        Bytes nonce,
        String name,
        String listenAddress) {
    /** Length of the nonce in bytes. */
    public static final int NONCE_LENGTH = 32;

    public NodeHello {
        capabilities = List.copyOf(capabilities);
        if (nonce.length() != NONCE_LENGTH) {
            throw new IllegalArgumentException("a nonce must have " + NONCE_LENGTH + " bytes, not " + nonce.length());
        }
    }

    /** Returns the node id derived from the public key. */
    public NodeId id() {
        return NodeId.of(publicKey);
    }
}
