package io.timecoin.operator.controller.cluster;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.ssl.SSLContext;

/** Serves a plain server's protocol with and without TLS on one port, as a node with {@code rpc.tls} does. */
final class OptionalTlsPort implements AutoCloseable {
    private static final int TLS_HANDSHAKE = 0x16;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final InetSocketAddress server;
    private final SSLContext tls;

    private interface Task {
        void run() throws IOException;
    }

    OptionalTlsPort(InetSocketAddress server, SSLContext tls) throws IOException {
        this.server = server;
        this.tls = tls;
        inBackground(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                inBackground(() -> relay(client));
            }
        });
    }

    InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    private void relay(Socket accepted) throws IOException {
        try (accepted;
                Socket plain = new Socket(server.getAddress(), server.getPort())) {
            byte[] first = accepted.getInputStream().readNBytes(1);
            boolean isTls = first.length == 1 && first[0] == TLS_HANDSHAKE;
            Socket client =
                    isTls
                            ? tls.getSocketFactory().createSocket(accepted, new ByteArrayInputStream(first), true)
                            : accepted;
            if (!isTls) {
                plain.getOutputStream().write(first);
            }
            inBackground(() -> {
                try (client) {
                    plain.getInputStream().transferTo(client.getOutputStream());
                }
            });
            client.getInputStream().transferTo(plain.getOutputStream());
        }
    }

    private static void inBackground(Task task) {
        Thread.startVirtualThread(() -> {
            try {
                task.run();
            } catch (IOException _) {
                // One side has closed its socket, which the other learns from its own.
            }
        });
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
