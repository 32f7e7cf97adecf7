package io.timecoin.node.peers.handshake;

import io.timecoin.node.crypto.Bytes;
import java.util.Optional;

/** The encryption state of a connection. */
public sealed interface LinkState {
    /** Plaintext, the initial state of every connection. */
    record Plain() implements LinkState {}

    /** Both sides have agreed to encrypt; no message is allowed until TLS is established. */
    record Securing() implements LinkState {}

    /**
     * TLS is established.
     *
     * @param binding the channel binding, a value known only to the two ends of this TLS session
     */
    record Encrypted(Bytes binding) implements LinkState {}

    /** Returns the channel binding for identity proofs, which stops a man in the middle from relaying them. */
    default Optional<Bytes> proofBinding() {
        return switch (this) {
            case Plain _, Securing _ -> Optional.empty();
            case Encrypted(Bytes binding) -> Optional.of(binding);
        };
    }
}
