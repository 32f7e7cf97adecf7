package io.timecoin.operator.controller.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A proxy that demands a login. Whatever host a client names, a tunnel leads to one port on loopback, and a plain
 * request gets a prepared answer.
 */
final class LoopbackProxy implements AutoCloseable {
    static final String USER = "proxy-user";
    static final String PASSWORD = "proxy-password";

    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(UTF_8));

    private static final String ROLE =
            """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>role</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
            <SessionToken>token</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """;

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final int tunnelPort;

    private interface Transfer {
        void run() throws IOException;
    }

    LoopbackProxy(int tunnelPort) throws IOException {
        this.tunnelPort = tunnelPort;
        start(() -> {
            while (!server.isClosed()) {
                Socket client = server.accept();
                start(() -> serve(client));
            }
        });
    }

    String url() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    /** Returns the first lines of the requests that it accepted. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            String head = readHead(client.getInputStream());
            for (String line : head.lines().toList()) {
                if (line.startsWith("Content-Length: ")) {
                    client.getInputStream().skipNBytes(Long.parseLong(line.split(" ", 2)[1]));
                }
            }
            // The real STS is behind a tunnel; the JDK cannot repeat a plain POST with a login.
            boolean isSts = head.startsWith("POST");
            if (!isSts && !head.contains(LOGIN)) {
                respond(client, "407 Login\r\nProxy-Authenticate: Basic realm=\"test\"", "");
                return;
            }
            requests.add(head.lines().findFirst().orElseThrow());
            if (head.startsWith("CONNECT")) {
                tunnel(client);
            } else {
                respond(client, "200 OK", isSts ? ROLE : "<ListBucketResult/>");
            }
        }
    }

    private void tunnel(Socket client) throws IOException {
        try (Socket store = new Socket(InetAddress.getLoopbackAddress(), tunnelPort)) {
            store.setTcpNoDelay(true);
            client.setTcpNoDelay(true);
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
            start(() -> store.getInputStream().transferTo(client.getOutputStream()));
            client.getInputStream().transferTo(store.getOutputStream());
        }
    }

    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the request ended early: " + head);
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void respond(Socket client, String status, String body) throws IOException {
        String response =
                "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s"
                        .formatted(status, body.length(), body);
        client.getOutputStream().write(response.getBytes(UTF_8));
    }

    /** A closed socket is how a transfer ends; the client's result tells whether that was too early. */
    private static void start(Transfer transfer) {
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        transfer.run();
                    } catch (IOException e) {
                        System.err.println("proxy: " + e);
                    }
                });
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
