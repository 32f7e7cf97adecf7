package io.timecoin.e2e;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.peers.api.Encryption;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.handshake.HandshakeRules;
import io.timecoin.node.peers.handshake.LinkState;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ConnectionMessage;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.node.wire.codec.Parsed;
import io.timecoin.simulator.forgery.Flood;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Sends every {@link Flood} to a node on loopback, as fast as the node reads, and reconnects whenever it is dropped.
 * Closing it stops that.
 */
final class FloodingPeer implements AutoCloseable {
    private static final MessageCodec CODEC = new MessageCodec();
    private static final Duration REDIAL_AFTER = Duration.ofMillis(200);

    /** A line is repeated, so that building it leaves the nodes their CPU. */
    private static final int COPIES = 8;

    private final int port;
    private final Hash chainId;
    private final Optional<Signer> key;
    private final Function<Flood, byte[]> lines;
    private final List<Flood> floods;
    private final Random random = new Random();
    private final AtomicLong sentBytes = new AtomicLong();
    private final Thread sender;
    private volatile Socket socket = new Socket();

    /**
     * @param key empty for a peer that shakes hands as a reference node does
     * @param lines returns a frame of a flood; must be thread-safe
     */
    FloodingPeer(int port, Hash chainId, Optional<Signer> key, List<Flood> floods, Function<Flood, byte[]> lines) {
        this.port = port;
        this.chainId = chainId;
        this.key = key;
        this.floods = List.copyOf(floods);
        this.lines = lines;
        this.sender = Thread.ofPlatform().daemon().start(this::floodUntilClosed);
    }

    /** Returns a message as a CBOR frame. */
    static byte[] frame(Message message) {
        byte[] cbor = CODEC.encode(message, Encoding.CBOR);
        return ByteBuffer.allocate(1 + Integer.BYTES + cbor.length).put((byte) 0).putInt(cbor.length).put(cbor).array();
    }

    long sentBytes() {
        return sentBytes.get();
    }

    private void floodUntilClosed() {
        try {
            while (true) {
                floodUntilDropped();
                Thread.sleep(REDIAL_AFTER);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void floodUntilDropped() {
        try (Socket connection = new Socket()) {
            socket = connection;
            // Each from another loopback address, so that no ban ends the flood.
            byte[] source = {127, 0, (byte) (1 + random.nextInt(254)), (byte) (1 + random.nextInt(254))};
            connection.bind(new InetSocketAddress(InetAddress.getByAddress(source), 0));
            connection.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            InputStream in = new BufferedInputStream(connection.getInputStream());
            OutputStream out = connection.getOutputStream();
            shakeHands(in, out);
            Thread.ofVirtual().start(() -> discard(in));
            while (!Thread.currentThread().isInterrupted()) {
                byte[] line = lines.apply(floods.get(random.nextInt(floods.size())));
                for (int i = 0; i < COPIES; i++) {
                    out.write(line);
                    sentBytes.addAndGet(line.length);
                }
            }
        } catch (IOException dropped) {
            // The node drops a peer for some of the floods, and the caller reconnects.
        }
    }

    private void shakeHands(InputStream in, OutputStream out) throws IOException {
        Bytes nonce = Sha256.hash(Bytes.utf8("nonce " + random.nextLong())).bytes();
        Optional<HandshakeRules> rules = key.map(this::rulesOf);
        say(out, rules.map(own -> own.opening(nonce)).orElseGet(FloodingPeer::openingOfReferenceNode));
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.write(next);
        }
        if (!(CODEC.parse(line.toByteArray()) instanceof Parsed.Ok(ConnectionMessage.Ack answer))) {
            throw new IOException("the node has refused the handshake");
        }
        if (rules.isPresent() && answer.node().isPresent()) {
            say(out, rules.get().proof(nonce, answer.node().get(), new LinkState.Plain()));
        }
    }

    private HandshakeRules rulesOf(Signer signer) {
        List<String> capabilities = List.of(Capability.CONSENSUS, Capability.FINALITY, Capability.COMPACT);
        LocalNode local =
                new LocalNode(
                        signer,
                        "flood",
                        "1.0.0",
                        "Testnet",
                        chainId,
                        System.currentTimeMillis(),
                        capabilities,
                        Optional.empty());
        return new HandshakeRules(local, Optional::empty, Encryption.OFF, new Ed25519());
    }

    private static ConnectionMessage.Handshake openingOfReferenceNode() {
        return new ConnectionMessage.Handshake(
                ConnectionMessage.Handshake.MAGIC,
                ConnectionMessage.Handshake.PROTOCOL_VERSION,
                "Testnet",
                Optional.empty());
    }

    private static void say(OutputStream out, Message message) throws IOException {
        out.write(CODEC.encode(message));
        out.write('\n');
    }

    private static void discard(InputStream in) {
        try {
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException dropped) {
            // The sender notices that too.
        }
    }

    @Override
    public void close() throws IOException {
        sender.interrupt();
        socket.close();
    }
}
