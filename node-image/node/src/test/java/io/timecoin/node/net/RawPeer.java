package io.timecoin.node.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.handshake.DialerMessages;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import io.timecoin.node.wire.ConnectionMessage.Pong;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.NodeHello;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.node.wire.codec.Parsed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;

/** A dialling peer that the test controls line by line. */
final class RawPeer implements AutoCloseable {
    private static final MessageCodec CODEC = new MessageCodec();

    final Bytes nonce;
    private final DialerMessages handshake;
    private final Socket socket;
    private final BufferedReader reader;

    /**
     * @param nonce the byte that is repeated to form the nonce
     */
    RawPeer(PeerAddress target, LocalNode self, SignatureVerifier verifier, int nonce) throws IOException {
        this.nonce = Bytes.fromHex("%02x".formatted(nonce).repeat(NodeHello.NONCE_LENGTH));
        this.handshake = new DialerMessages(self, verifier);
        this.socket = new Socket(target.host(), target.port());
        socket.setSoTimeout((int) TableNode.LIMIT.toMillis());
        this.reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    void say(String lines) throws IOException {
        socket.getOutputStream().write(lines.getBytes(UTF_8));
    }

    void say(Message message) throws IOException {
        say(new String(CODEC.encode(message), UTF_8) + "\n");
    }

    /** Sends the opening message. Returns the node's claimed identity, or empty if it closes the connection. */
    Optional<NodeHello> introduce() throws IOException {
        say(handshake.opening(nonce));
        return hear().filter(Ack.class::isInstance).map(Ack.class::cast).flatMap(Ack::node);
    }

    /** The message that proves this peer's identity to the node that sent this hello. */
    Ack proof(NodeHello node) {
        return handshake.proof(nonce, node);
    }

    /** Completes the handshake. Returns false if the node rejects it. */
    boolean join() throws IOException {
        Optional<NodeHello> node = introduce();
        if (node.isPresent()) {
            say(proof(node.get()));
        }
        return node.isPresent() && isAnswered();
    }

    /** Whether the node answers a ping. */
    boolean isAnswered() throws IOException {
        long question = 4_711;
        say(new Ping(question, 1));
        for (Optional<Message> heard = hear(); heard.isPresent(); heard = hear()) {
            if (heard.get() instanceof Pong(long answered, long _) && answered == question) {
                return true;
            }
        }
        return false;
    }

    /** The next message, or empty once the node has closed the connection. */
    Optional<Message> hear() throws IOException {
        try {
            return Optional.ofNullable(reader.readLine())
                    .map(line -> CODEC.parse(line.getBytes(UTF_8)))
                    .filter(Parsed.Ok.class::isInstance)
                    .map(parsed -> ((Parsed.Ok) parsed).message());
        } catch (SocketException reset) {
            return Optional.empty();
        }
    }

    /** Waits until the node closes the connection. */
    void awaitEnd() throws IOException {
        while (hear().isPresent()) {
            // Discard the remaining messages.
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
