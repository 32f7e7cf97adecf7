package io.timecoin.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Terminal;
import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.timenet.command.FailureHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A release needs no registry with --skip-images, and without that flag fails before it packages anything. */
class SkipImagesTest {
    private static final String PACKAGE = "time.tar.gz";
    private static final int REQUEST_BYTES = 200;
    private static final int CLOSE_TIMEOUT_MILLIS = 1_000;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Path folder;
    private final Path dist;
    private boolean packaged;

    /** Holds a port on which nothing listens. */
    private final Socket reserved = new Socket();

    private final String unreachable;

    SkipImagesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        dist = folder.resolve("out/dist");
        reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        unreachable = "127.0.0.1:" + reserved.getLocalPort();
    }

    @AfterEach
    void releasePort() throws IOException {
        reserved.close();
    }

    @Test
    void everythingButTheImagesIsWrittenWithoutARegistry() throws IOException {
        int code = release("--skip-images", "--base", unreachable + "/java:25", "--registry", unreachable + "/time");

        assertThat(code).as(printed.toString(UTF_8)).isZero();
        assertThat(dist.resolve("images")).doesNotExist();
        assertThat(dist.resolve(Checksums.FILE))
                .content()
                .contains(PACKAGE, "install.yaml", "time-operator-" + Version.NUMBER + ".tgz");
        assertThat(dist.resolve(ReleaseNotes.FILE)).content().isNotBlank().doesNotContain("\n## ");
        assertThat(dist.resolve("install.yaml")).content().contains(unreachable + "/time/time-operator:");
    }

    @Test
    void anUnreachableBaseImageIsRefusedFirst() throws IOException {
        String base = unreachable + "/java:25";

        assertRefused(
                release("--base", base), "cannot pull the base image " + base + ": cannot connect to " + unreachable);
    }

    @Test
    void anUnreachableBaseImageWithADigestIsRefusedUnlessItIsCached() throws IOException {
        String base = unreachable + "/java@sha256:" + "0".repeat(64);

        assertRefused(
                release("--base", base), "cannot pull the base image " + base + ": cannot connect to " + unreachable);
    }

    @Test
    void anUnreachableRegistryIsRefusedFirst() throws IOException {
        assertRefused(
                release("--base", "scratch", "--registry", unreachable + "/time"),
                "cannot push %s/time/time-node:%s: cannot connect to".formatted(unreachable, Version.NUMBER));
    }

    @Test
    void aBaseImageThatItsRegistryLacksIsRefusedFirst() throws IOException {
        try (ExecutorService server = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket empty = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Future<?> _ = server.submit(() -> serve(empty, server, _ -> "404 Not Found"));
            String base = "127.0.0.1:" + empty.getLocalPort() + "/java:25";

            assertRefused(release("--base", base), "cannot pull the base image " + base);
            assertThat(printed.toString(UTF_8)).contains("404");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"time-node", "time-operator", "time-testnet"})
    void aRepositoryThatTheRegistryLacksIsRefusedFirst(String missing) throws IOException {
        try (ExecutorService server = Executors.newVirtualThreadPerTaskExecutor();
                ServerSocket registry = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            UnaryOperator<String> status =
                    request -> request.contains("/" + missing + "/") ? "404 Not Found" : "202 Accepted";
            Future<?> _ = server.submit(() -> serve(registry, server, status));

            assertRefused(
                    release("--base", "scratch", "--registry", "127.0.0.1:" + registry.getLocalPort() + "/time"),
                    "the registry has no repository time/" + missing);
        }
    }

    /**
     * Responds to the first bytes without waiting for a whole line, so that a TLS attempt fails immediately. Runs until
     * the socket closes.
     *
     * @param status of the response to these bytes
     */
    private static Void serve(ServerSocket registry, ExecutorService server, UnaryOperator<String> status)
            throws IOException {
        while (true) {
            Socket connection = registry.accept();
            Future<?> _ =
                    server.submit(() -> {
                        try (connection) {
                            byte[] start = new byte[REQUEST_BYTES];
                            int length = Math.max(0, connection.getInputStream().read(start));
                            connection
                                    .getOutputStream()
                                    .write(
                                            "HTTP/1.1 %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                                                    .formatted(status.apply(new String(start, 0, length, UTF_8)))
                                                    .getBytes(UTF_8));
                            connection.shutdownOutput();
                            connection.setSoTimeout(CLOSE_TIMEOUT_MILLIS);
                            return connection.getInputStream().readAllBytes();
                        }
                    });
        }
    }

    private void assertRefused(int code, String reason) {
        assertThat(printed.toString(UTF_8)).contains(reason, "add --skip-images");
        assertThat(code).isEqualTo(1);
        assertThat(packaged).isFalse();
        assertThat(dist.getParent()).doesNotExist();
    }

    private int release(String... options) throws IOException {
        Path java = Files.createDirectories(folder.resolve("java"));
        Files.writeString(java.resolve("release"), "OS_ARCH=\"aarch64\"\nOS_NAME=\"Linux\"\n");
        PrintStream stream = new PrintStream(printed, true, UTF_8);
        CliContext context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of("java"),
                        Optional.of(Path.of("../..").toAbsolutePath().normalize()),
                        Clock.systemUTC(),
                        new Terminal(stream, stream, false));
        Packager packager =
                (into, _, _) -> {
                    packaged = true;
                    Files.writeString(into.resolve(PACKAGE), "");
                };
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("--platform=linux/arm64", "--java=" + java, "--output=" + dist));
        return new CommandLine(new ReleaseCommand(context, packager))
                .setExecutionExceptionHandler(new FailureHandler(context))
                .execute(arguments.toArray(String[]::new));
    }
}
