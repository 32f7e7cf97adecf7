package io.timecoin.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Calls a stub that speaks just enough of RFC 6455 to answer one short message. */
class RpcSocketTest {
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int FINAL_TEXT_FRAME = 0x81;

    @Test
    void aNullParameterIsSentAsJsonNull() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Socket> connection = new FutureTask<>(() -> echoParameters(server.accept()));
            Thread.startVirtualThread(connection);
            NodeAccess node = new NodeAccess(URI.create("http://127.0.0.1:" + server.getLocalPort()), Optional.empty());

            try (RpcSocket socket = RpcSocket.open(node, _ -> {})) {
                assertThat(socket.call("listunspent", 1, null, "last")).hasToString("[1,null,\"last\"]");
            }
            connection.get().close();
        }
    }

    /** Answers the first call with its parameters, and returns the open connection. */
    private static Socket echoParameters(Socket client) throws Exception {
        DataInputStream in = new DataInputStream(client.getInputStream());
        OutputStream out = client.getOutputStream();
        handshake(in, out);
        JsonNode call = RpcJson.parse(readFrame(in));
        byte[] response =
                "{\"id\":%s,\"result\":%s}"
                        .formatted(call.path("id"), call.path("params"))
                        .getBytes(StandardCharsets.UTF_8);
        out.write(FINAL_TEXT_FRAME);
        out.write(response.length);
        out.write(response);
        return client;
    }

    private static void handshake(DataInputStream in, OutputStream out) throws IOException, NoSuchAlgorithmException {
        StringBuilder request = new StringBuilder();
        while (!request.toString().endsWith("\r\n\r\n")) {
            request.append((char) in.readUnsignedByte());
        }
        String key = request.toString().replaceFirst("(?is).*Sec-WebSocket-Key: (\\S+).*", "$1");
        byte[] accept =
                MessageDigest.getInstance("SHA-1").digest((key + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII));
        String response =
                String.join(
                        "\r\n",
                        "HTTP/1.1 101 Switching Protocols",
                        "Upgrade: websocket",
                        "Connection: Upgrade",
                        "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(accept),
                        "\r\n");
        out.write(response.getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads a masked text frame of at most 125 bytes. */
    private static String readFrame(DataInputStream in) throws IOException {
        assertThat(in.readUnsignedByte()).isEqualTo(FINAL_TEXT_FRAME);
        int length = in.readUnsignedByte() & 0x7f;
        byte[] mask = in.readNBytes(4);
        byte[] payload = in.readNBytes(length);
        for (int i = 0; i < length; i++) {
            payload[i] ^= mask[i % mask.length];
        }
        return new String(payload, StandardCharsets.UTF_8);
    }
}
