package io.timecoin.node.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plays the reference node's end of a connection: sends captured lines and reads the replies. */
final class ReferenceVoice implements AutoCloseable {
    static final String HANDSHAKE =
            "{\"Handshake\":{\"magic\":[84,73,77,69],\"protocol_version\":1,\"network\":\"mainnet\"}}";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Far longer than any response takes on a busy machine. */
    private static final int PATIENCE_MILLIS = 60_000;

    private final Socket socket;
    private final BufferedReader reader;
    private long probes = 1_000_000;

    ReferenceVoice(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(PATIENCE_MILLIS);
        this.reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    static ReferenceVoice dial(InetSocketAddress node) throws IOException {
        return new ReferenceVoice(new Socket(node.getAddress(), node.getPort()));
    }

    /** Sends a captured line and appends the newline. */
    void say(String line) throws IOException {
        write(line + "\n");
    }

    void write(String text) throws IOException {
        write(text.getBytes(UTF_8));
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    void endSending() throws IOException {
        socket.shutdownOutput();
    }

    /** The next line, or empty once the node has closed the connection. */
    Optional<String> hear() throws IOException {
        try {
            return Optional.ofNullable(reader.readLine());
        } catch (SocketException reset) {
            return Optional.empty();
        }
    }

    /** Sends a ping and returns every line received before its pong. */
    List<String> hearAll() throws IOException {
        long nonce = ++probes;
        say("{\"Ping\":{\"nonce\":" + nonce + ",\"timestamp\":1}}");
        List<String> heard = new ArrayList<>();
        for (Optional<String> line = hear(); ; line = hear()) {
            assertThat(line).as("the connection stays; heard %s", heard).isPresent();
            if (isPong(line.get(), nonce)) {
                return heard;
            }
            heard.add(line.get());
        }
    }

    /** Reads until the node sends a ping, and answers it. */
    List<String> hearAndAnswerPing() throws IOException {
        List<String> heard = new ArrayList<>();
        for (Optional<String> line = hear(); ; line = hear()) {
            assertThat(line).as("the connection stays; heard %s", heard).isPresent();
            heard.add(line.get());
            if (kind(line.get()).equals("Ping")) {
                long nonce = JSON.readTree(line.get()).at("/Ping/nonce").asLong();
                say("{\"Pong\":{\"nonce\":" + nonce + ",\"timestamp\":1}}");
                return heard;
            }
        }
    }

    /**
     * Reads a dialling node's first line, which is the reference handshake plus one field (protocol.md, Reference
     * nodes).
     */
    String hearHandshake() throws IOException {
        String line = hear().orElseThrow();
        JsonNode handshake = JSON.readTree(line).path("Handshake");
        assertThat(line).startsWith(HANDSHAKE.substring(0, HANDSHAKE.indexOf("mainnet")));
        assertThat(handshake.fieldNames()).toIterable().containsExactly("magic", "protocol_version", "network", "node");
        return line;
    }

    /** The message type of a line. */
    static String kind(String line) throws IOException {
        JsonNode message = JSON.readTree(line);
        return message.isTextual() ? message.textValue() : message.fieldNames().next();
    }

    private static boolean isPong(String line, long nonce) throws IOException {
        return JSON.readTree(line).at("/Pong/nonce").asLong(0) == nonce;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
