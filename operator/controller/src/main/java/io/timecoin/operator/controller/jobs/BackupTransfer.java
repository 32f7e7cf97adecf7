package io.timecoin.operator.controller.jobs;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Copies a directory between the Pods of a restore. The client sends a token; the server responds with the number of
 * files, then name, size and content of each. It is no tar stream, whose readers take a connection that breaks between
 * two files for the end. The data is a public chain that {@code time-node restore} verifies, so the token only rejects
 * peers that dial the port.
 */
public final class BackupTransfer {
    /** Command with the arguments directory, port and token. */
    static final String SERVE = "serve-backup";

    /** Command with the arguments directory, port, token and host. */
    static final String FETCH = "fetch-backup";

    /** How long either side waits for the other: network policies can take a while to admit a new Pod. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int BUFFER_BYTES = 1 << 16;

    private BackupTransfer() {}

    /**
     * Runs one of the two commands; the server runs until the process exits.
     *
     * @throws IllegalArgumentException if the arguments match neither command
     */
    public static void run(List<String> arguments) throws IOException {
        if (arguments.size() == 4 && arguments.getFirst().equals(SERVE)) {
            try (ServerSocket server = new ServerSocket(Integer.parseInt(arguments.get(2)))) {
                serve(server, Path.of(arguments.get(1)), arguments.get(3));
            }
        } else if (arguments.size() == 5 && arguments.getFirst().equals(FETCH)) {
            fetch(
                    new InetSocketAddress(arguments.get(4), Integer.parseInt(arguments.get(2))),
                    Path.of(arguments.get(1)),
                    arguments.get(3));
        } else {
            throw new IllegalArgumentException(
                    "expected no arguments, %s DIR PORT TOKEN, or %s DIR PORT TOKEN HOST".formatted(SERVE, FETCH));
        }
    }

    /** Serves clients concurrently until the socket is closed, which throws an exception. */
    static void serve(ServerSocket server, Path directory, String token) throws IOException {
        List<Path> files = filesIn(directory);
        while (!server.isClosed()) {
            Socket client = server.accept();
            Thread.ofVirtual().start(() -> handleClient(client, directory, files, token));
        }
    }

    /** Lists the files, skipping {@code lost+found}, which only root may read. */
    private static List<Path> filesIn(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.filter(one -> !one.endsWith("lost+found")).toList()) {
                try (Stream<Path> below = Files.walk(entry)) {
                    below.filter(Files::isRegularFile).forEach(files::add);
                }
            }
        }
        return files;
    }

    private static void handleClient(Socket client, Path directory, List<Path> files, String token) {
        byte[] expected = token.getBytes(StandardCharsets.UTF_8);
        try (client) {
            client.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            if (!Arrays.equals(client.getInputStream().readNBytes(expected.length), expected)) {
                return;
            }
            DataOutputStream out =
                    new DataOutputStream(new BufferedOutputStream(client.getOutputStream(), BUFFER_BYTES));
            out.writeInt(files.size());
            for (Path file : files) {
                out.writeUTF(directory.relativize(file).toString());
                out.writeLong(Files.size(file));
                Files.copy(file, out);
            }
            out.flush();
        } catch (IOException e) {
            System.err.println("transfer to " + client.getInetAddress() + " failed: " + e);
        }
    }

    /** Downloads all files into a directory, or fails. */
    static void fetch(InetSocketAddress source, Path directory, String token) throws IOException {
        try (Socket socket = connect(source)) {
            socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            socket.getOutputStream().write(token.getBytes(StandardCharsets.UTF_8));
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
            for (int left = in.readInt(); left > 0; left--) {
                Path file = directory.resolve(in.readUTF()).normalize();
                if (!file.startsWith(directory)) {
                    throw new IOException("the source sent %s, which is outside %s".formatted(file, directory));
                }
                receive(in, file);
            }
        } catch (EOFException e) {
            throw new IOException("%s closed the connection before the backup was complete".formatted(source), e);
        }
    }

    private static Socket connect(InetSocketAddress source) throws IOException {
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (true) {
            try {
                return new Socket(source.getAddress(), source.getPort());
            } catch (ConnectException e) {
                if (Instant.now().isAfter(deadline)) {
                    throw new IOException(
                            "cannot connect to %s: check the network policies of the namespace".formatted(source), e);
                }
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        }
    }

    /** {@code FileChannel.transferFrom} would report a full disk as a short transfer. */
    private static void receive(DataInputStream in, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        byte[] buffer = new byte[BUFFER_BYTES];
        try (OutputStream out = Files.newOutputStream(file)) {
            long left = in.readLong();
            while (left > 0) {
                int length = (int) Math.min(left, buffer.length);
                in.readFully(buffer, 0, length);
                out.write(buffer, 0, length);
                left -= length;
            }
        }
    }
}
