package io.timecoin.operator.controller.objectstore;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.timecoin.node.backup.LogName;
import io.timecoin.node.crypto.Bytes;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@link ObjectStoreCommand#UPLOAD_LOG}, which runs until the process is stopped. */
final class UploadLogCommand {
    /** The pause between entries. It leaves most of the promised minute to retries, and bounds the requests per day. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private static final JsonMapper JSON = new JsonMapper();

    @Mixin private LocationOptions options = new LocationOptions();

    @Option(names = ObjectStoreCommand.MIRROR_PORT, required = true)
    private int mirrorPort;

    @Option(names = ObjectStoreCommand.KEYS)
    private Optional<Path> keysFile = Optional.empty();

    /** Opened on first use, because the credentials of a workload identity come from a service that may be down. */
    private Optional<Bucket> bucket = Optional.empty();

    String run() throws IOException {
        Location location = options.location();
        LogUploader uploader =
                new LogUploader(
                        new MirrorClient(mirrorPort), () -> bucket(location), this::readKeys, InstantSource.system());
        HttpServer server = HttpServer.create(new InetSocketAddress(UploadStatus.PORT), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> answer(exchange, uploader.status()));
        server.start();
        try {
            String reported = uploader.status().problem();
            while (true) {
                boolean hasMore = uploader.step();
                UploadStatus status = uploader.status();
                if (!status.problem().equals(reported)) {
                    reported = status.problem();
                    String current = "uploading to %s from height %d".formatted(location.url(""), status.logHeight());
                    System.out.println(Instant.now() + " " + (reported.isEmpty() ? current : reported));
                }
                if (!hasMore) {
                    Thread.sleep(PAUSE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "stopped";
        } finally {
            server.stop(0);
            bucket.ifPresent(Bucket::close);
        }
    }

    private Bucket bucket(Location location) {
        bucket = bucket.or(() -> Optional.of(Bucket.open(location)));
        return bucket.orElseThrow();
    }

    private Optional<Bytes> readKeys() throws IOException {
        return keysFile.isEmpty() ? Optional.empty() : Optional.of(Bytes.wrap(Files.readAllBytes(keysFile.get())));
    }

    /** Reads the keys itself, so that the answer does not wait for a store that hangs. */
    private void answer(HttpExchange exchange, UploadStatus status) throws IOException {
        try (exchange) {
            byte[] body = JSON.writeValueAsBytes(status.withMountedKeys(readKeys().map(LogName::digestOf).orElse("")));
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
