package io.timecoin.node.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A raw connection with a 30-second read timeout. */
final class RawClient implements AutoCloseable {
    private static final int GIVE_UP_MILLIS = 30_000;

    private final Socket socket;
    private final InputStream in;

    RawClient(HttpServer server) throws IOException {
        socket = new Socket(server.address().getAddress(), server.address().getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(GIVE_UP_MILLIS);
        in = socket.getInputStream();
    }

    void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads the status line and headers of the next response. */
    String head() throws IOException {
        var head = new ByteArrayOutputStream();
        while (!head.toString(StandardCharsets.UTF_8).endsWith("\r\n\r\n")) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("closed after: " + head.toString(StandardCharsets.UTF_8));
            }
            head.write(next);
        }
        return head.toString(StandardCharsets.UTF_8);
    }

    /** Reads the next response with its body, without the trailing newline. */
    String answer() throws IOException {
        String head = head();
        String length = head.replaceFirst("(?is).*content-length: (\\d+).*", "$1");
        byte[] body = in.readNBytes(Integer.parseInt(length));
        return head + new String(body, StandardCharsets.UTF_8).strip();
    }

    /** Opens a WebSocket, with further header lines. */
    void upgrade(String headers) throws IOException {
        send(
                "GET /ws HTTP/1.1\r\nHost: x\r\nConnection: upgrade\r\nUpgrade: websocket\r\n"
                        + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                        + headers
                        + "\r\n");
        assertThat(head()).startsWith("HTTP/1.1 101");
    }

    /** Sends the header of a text frame of this length, with an all-zero mask. */
    void beginFrame(int length) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(14).put((byte) 0x81);
        if (length < 126) {
            header.put((byte) (0x80 | length));
        } else {
            header.put((byte) 0xff).putLong(length);
        }
        socket.getOutputStream().write(header.array(), 0, header.position() + Integer.BYTES);
    }

    /** Reads a close frame and returns its status code. */
    int closeStatus() throws IOException {
        ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(4));
        assertThat(frame.get(0)).isEqualTo((byte) 0x88);
        return frame.getShort(2);
    }

    boolean closedByServer() throws IOException {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
