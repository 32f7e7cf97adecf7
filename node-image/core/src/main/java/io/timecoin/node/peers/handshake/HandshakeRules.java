package io.timecoin.node.peers.handshake;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.handshake.HandshakeResult.Accepted;
import io.timecoin.node.peers.handshake.HandshakeResult.Encrypt;
import io.timecoin.node.peers.handshake.HandshakeResult.Reference;
import io.timecoin.node.peers.handshake.HandshakeResult.Refused;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.Handshake;
import io.timecoin.node.wire.NodeHello;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Builds and validates the three messages of a handshake (protocol.md, Handshake): the dialer's {@linkplain #opening
 * opening}, the acceptor's signed {@linkplain #answer answer}, and the dialer's signed {@linkplain #proof proof}. It
 * rejects a peer of another network, chain or protocol version, and one that cannot prove its identity.
 *
 * <p>It keeps no state. {@code HandshakeDriver} tracks each connection, and calls these methods in order.
 */
public final class HandshakeRules {
    private static final String ACKNOWLEDGED = "Handshake";

    /** The Ack type that the acceptor sends to upgrade the connection to TLS. */
    private static final String ENCRYPT = "Encrypt";

    /** Network names that reference nodes may send, whichever network they are on (protocol.md, Reference nodes). */
    private static final List<String> REFERENCE_NETWORKS = List.of("mainnet", "testnet", "Testnet", "Mainnet");

    private final LocalNode local;
    private final Supplier<Optional<PeerAddress>> address;
    private final Encryption encryption;
    private final SignatureVerifier verifier;

    public HandshakeRules(
            LocalNode local,
            Supplier<Optional<PeerAddress>> address,
            Encryption encryption,
            SignatureVerifier verifier) {
        this.local = local;
        this.address = address;
        this.encryption = encryption;
        this.verifier = verifier;
    }

    /** Builds the dialer's first message. */
    public Handshake opening(Bytes nonce) {
        return new Handshake(
                Handshake.MAGIC,
                Handshake.PROTOCOL_VERSION,
                local.network(),
                Optional.of(local.hello(nonce, address.get())));
    }

    /** Checks the dialer's first message, on the acceptor's side. */
    public HandshakeResult checkOpening(Handshake handshake, LinkState link) {
        return switch (checkHeader(handshake)) {
            case Accepted accepted when link instanceof LinkState.Plain ->
                    applyEncryptionPolicy(accepted, EncryptionOffer.isPresentIn(accepted.hello().nonce()));
            case Reference reference when link instanceof LinkState.Plain -> applyEncryptionPolicy(reference, false);
            case HandshakeResult other -> other;
        };
    }

    private HandshakeResult applyEncryptionPolicy(HandshakeResult result, boolean offersEncryption) {
        if (offersEncryption && encryption.isOffered()) {
            return new Encrypt();
        }
        return encryption == Encryption.REQUIRED ? notEncrypted() : result;
    }

    private static Refused notEncrypted() {
        return new Refused(
                CloseReason.ENCRYPTION_REQUIRED,
                "p2p.encryption is required here, but the peer has disabled it, is an older version or is a"
                        + " reference node");
    }

    private HandshakeResult checkHeader(Handshake handshake) {
        if (!handshake.magic().equals(Handshake.MAGIC)) {
            return new Refused(CloseReason.WRONG_MAGIC, "magic " + handshake.magic().toHex());
        }
        if (handshake.protocolVersion() != Handshake.PROTOCOL_VERSION) {
            return new Refused(
                    CloseReason.WRONG_VERSION,
                    "protocol version " + Integer.toUnsignedString(handshake.protocolVersion()));
        }
        if (handshake.node().isEmpty()) {
            return REFERENCE_NETWORKS.contains(handshake.network()) ? new Reference() : wrongNetwork(handshake);
        }
        return handshake.network().equals(local.network())
                ? checkHello(handshake.node().get())
                : wrongNetwork(handshake);
    }

    /** Builds the acceptor's reply that upgrades the connection to TLS. */
    public Ack encryptAnswer() {
        return new Ack(ENCRYPT, Optional.empty(), Optional.empty());
    }

    /** Builds the acceptor's signed reply to an extended handshake. */
    public Ack answer(Bytes nonce, NodeHello dialer, LinkState link) {
        NodeHello own = local.hello(nonce, address.get());
        Bytes proof = proofOf(dialer, own, link).ofAcceptor();
        return new Ack(ACKNOWLEDGED, Optional.of(own), Optional.of(local.signer().sign(proof)));
    }

    /** Builds the acceptor's reply to a reference node. */
    public Ack plainAnswer() {
        return new Ack(ACKNOWLEDGED, Optional.empty(), Optional.empty());
    }

    /**
     * Checks the acceptor's reply, on the dialer's side.
     *
     * @param expected the identity that should answer, if known
     */
    public HandshakeResult checkAnswer(Ack ack, Bytes nonce, LinkState link, Optional<NodeId> expected) {
        if (ack.messageType().equals(ENCRYPT)) {
            return link instanceof LinkState.Plain && encryption.isOffered()
                    ? new Encrypt()
                    : new Refused(
                            CloseReason.MESSAGE_BEFORE_HANDSHAKE,
                            "the peer wants to encrypt, which this node did not offer");
        }
        if (link instanceof LinkState.Plain && encryption == Encryption.REQUIRED) {
            return notEncrypted();
        }
        if (ack.node().isEmpty()) {
            return expected.isEmpty()
                    ? new Reference()
                    : new Refused(
                            CloseReason.WRONG_IDENTITY, "a node without an identity answered for " + expected.get());
        }
        NodeHello acceptor = ack.node().get();
        if (checkHello(acceptor) instanceof Refused refused) {
            return refused;
        }
        if (expected.isPresent() && !expected.get().equals(acceptor.id())) {
            return new Refused(CloseReason.WRONG_IDENTITY, acceptor.id() + " answered for " + expected.get());
        }
        Bytes proof = proofOf(local.hello(nonce, address.get()), acceptor, link).ofAcceptor();
        return checkSignature(ack, acceptor, proof)
                .<HandshakeResult>map(refused -> refused)
                .orElseGet(() -> new Accepted(acceptor));
    }

    /** Builds the dialer's proof, which completes the handshake. */
    public Ack proof(Bytes nonce, NodeHello acceptor, LinkState link) {
        Bytes proof = proofOf(local.hello(nonce, address.get()), acceptor, link).ofDialer();
        return new Ack(ACKNOWLEDGED, Optional.empty(), Optional.of(local.signer().sign(proof)));
    }

    /** Checks the dialer's proof on the acceptor's side and returns the rejection, if any. */
    public Optional<Refused> checkProof(Ack ack, NodeHello dialer, Bytes nonce, LinkState link) {
        Bytes proof = proofOf(dialer, local.hello(nonce, address.get()), link).ofDialer();
        return checkSignature(ack, dialer, proof);
    }

    private HandshakeProof proofOf(NodeHello dialer, NodeHello acceptor, LinkState link) {
        return new HandshakeProof(dialer, acceptor, local.genesis(), link.proofBinding());
    }

    private Optional<Refused> checkSignature(Ack ack, NodeHello peer, Bytes proof) {
        boolean proven =
                ack.signature()
                        .filter(signature -> verifier.verify(peer.publicKey(), proof, signature))
                        .filter(_ -> verifier.isTrustworthy(peer.publicKey()))
                        .isPresent();
        return proven
                ? Optional.empty()
                : Optional.of(
                        new Refused(
                                CloseReason.BAD_SIGNATURE,
                                "no valid signature of " + peer.id() + " over this handshake"));
    }

    private HandshakeResult checkHello(NodeHello hello) {
        if (!hello.genesis().equals(local.genesis())) {
            return new Refused(
                    CloseReason.WRONG_GENESIS, "genesis %s, expected %s".formatted(hello.genesis(), local.genesis()));
        }
        if (hello.publicKey().equals(local.signer().publicKey())) {
            return new Refused(CloseReason.SELF_CONNECTION, "the peer has this node's own key");
        }
        return new Accepted(hello);
    }

    private HandshakeResult wrongNetwork(Handshake handshake) {
        return new Refused(
                CloseReason.WRONG_NETWORK,
                "network \"%s\", expected \"%s\"".formatted(handshake.network(), local.network()));
    }
}
