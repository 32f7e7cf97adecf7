package io.timecoin.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Sends requests to a console over a raw socket, because the JDK's clients do not allow custom Host and Origin headers.
 */
final class RawHttp {
    static final String LOCAL = "Host: localhost:1";

    private RawHttp() {}

    record Reply(int status, String head, String text) {
        JsonNode json() throws IOException {
            return new JsonMapper().readTree(text);
        }
    }

    /** The complete response to a request such as {@code GET /blocks}. */
    static Reply request(Console console, String request, String... headers) throws IOException {
        try (Socket socket = open(console, request, headers)) {
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int body = answer.indexOf("\r\n\r\n") + 4;
            return new Reply(
                    Integer.parseInt(answer.substring(9, 12)), answer.substring(0, body), answer.substring(body));
        }
    }

    /** Sends the request and returns the open connection. */
    static Socket open(Console console, String request, String... headers) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), console.address().getPort());
        OutputStream out = socket.getOutputStream();
        String head =
                request
                        + " HTTP/1.1\r\nConnection: close\r\nContent-Length: 0\r\n"
                        + String.join("\r\n", headers)
                        + "\r\n\r\n";
        out.write(head.getBytes(StandardCharsets.UTF_8));
        out.flush();
        return socket;
    }
}
