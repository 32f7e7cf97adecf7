package io.timecoin.e2e;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.timecoin.timenet.image.Architecture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A minimal in-memory registry (OCI distribution specification 1.1) for pushing and pulling images. It serves HTTPS
 * with a self-signed certificate.
 */
final class LoopbackRegistry implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PASSWORD = "of-a-test";

    /** A stored blob or manifest. Both are stored by digest, and manifests also by tag. */
    private static final class Content {
        private final String type;
        private final byte[] bytes;

        private Content(String type, byte[] bytes) {
            this.type = type;
            this.bytes = bytes;
        }
    }

    private final Map<String, Content> contents = new ConcurrentHashMap<>();
    private final Map<String, byte[]> uploads = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpsServer server;
    private final HttpContext api;
    private final List<HttpServer> pullServers = new ArrayList<>();

    static {
        // Images are large, and Java's own TLS and SHA-256 are slow under C1.
        AmazonCorrettoCryptoProvider.install();
    }

    /** Starts the registry with a new certificate, which it stores in the directory. */
    LoopbackRegistry(Path folder) throws IOException, GeneralSecurityException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls(ownCertificate(folder))));
        server.setExecutor(threads);
        api = server.createContext("/v2/", this::handle);
        server.start();
    }

    private static Path ownCertificate(Path folder) throws IOException {
        Path store = folder.resolve("registry-" + UUID.randomUUID() + ".p12");
        Command.run(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "registry",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-keystore",
                store.toString(),
                "-storepass",
                PASSWORD);
        return store;
    }

    private static SSLContext tls(Path store) throws IOException, GeneralSecurityException {
        char[] password = PASSWORD.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(store.toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    /** The prefix of image names in this registry. */
    String address() {
        return "localhost:" + server.getAddress().getPort();
    }

    /** Also serves pulls over plain HTTP on another address of this machine, and returns that URL. */
    String servePullsOn(InetAddress address) throws IOException {
        HttpServer pulls = HttpServer.create(new InetSocketAddress(address, 0), 0);
        pulls.setExecutor(threads);
        pulls.createContext(
                "/v2/",
                exchange -> {
                    try (exchange) {
                        give(exchange, exchange.getRequestURI().getPath());
                    }
                });
        pulls.start();
        pullServers.add(pulls);
        return "http://%s:%d".formatted(address.getHostAddress(), pulls.getAddress().getPort());
    }

    /** Pushes an empty base image that claims to contain Java, and returns its name. */
    String pushJava() throws Exception {
        return pushBase(Jib.fromScratch());
    }

    /** Pushes a base image for this machine's architecture, and returns its name. */
    String pushBase(JibContainerBuilder base) throws Exception {
        String java = address() + "/java:25";
        base.setPlatforms(Set.of(new Platform(Architecture.current().label(), "linux")))
                .addEnvironmentVariable("JAVA_VERSION", "25")
                .containerize(Containerizer.to(RegistryImage.named(java)).setAllowInsecureRegistries(true));
        return java;
    }

    /** Pulls an image into an archive under the same name. */
    void pull(String image, Path archive) throws Exception {
        Jib.from(RegistryImage.named(image))
                .setPlatforms(Set.of(new Platform(Architecture.current().label(), "linux")))
                .containerize(
                        Containerizer.to(TarImage.at(archive).named(image))
                                .setBaseImageLayersCache(archive.resolveSibling("pulled-layers"))
                                .setAllowInsecureRegistries(true));
    }

    /** Like {@link #pushJava}, but behind an OCI index that also lists an attestation, as BuildKit writes it. */
    String pushJavaIndex() throws Exception {
        pushJava();
        Content image = Objects.requireNonNull(contents.get("/v2/java/manifests/25"));
        String type = "application/vnd.oci.image.index.v1+json";
        String index =
                """
                {"schemaVersion": 2, "mediaType": "%1$s", "manifests": [
                  {"mediaType": "%2$s", "digest": "%3$s", "size": %4$d,
                   "platform": {"os": "linux", "architecture": "%5$s"}},
                  {"mediaType": "%2$s", "digest": "%3$s", "size": %4$d,
                   "artifactType": "application/vnd.docker.attestation.manifest.v1+json",
                   "platform": {"os": "unknown", "architecture": "unknown"}}]}
                """
                        .formatted(
                                type,
                                image.type,
                                digest(image.bytes),
                                image.bytes.length,
                                Architecture.current().label());
        contents.put("/v2/java/manifests/index", new Content(type, index.getBytes(StandardCharsets.UTF_8)));
        return address() + "/java:index";
    }

    /** Requires credentials from now on, and writes them to a directory as {@code docker login} does. */
    void requireLogin(Path dockerConfig) throws IOException {
        api.setAuthenticator(
                new BasicAuthenticator("registry") {
                    @Override
                    public boolean checkCredentials(String user, String password) {
                        return password.equals(PASSWORD);
                    }
                });
        String auth = Base64.getEncoder().encodeToString(("user:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        JSON.writeValue(
                dockerConfig.resolve("config.json").toFile(), Map.of("auths", Map.of(address(), Map.of("auth", auth))));
    }

    /** The manifest that was pushed under a name and tag. */
    Optional<JsonNode> manifest(String name, String tag) throws IOException {
        return json("/v2/%s/manifests/%s".formatted(name, tag));
    }

    /** The digest of the manifest that was pushed under a name and tag. */
    Optional<String> manifestDigest(String name, String tag) {
        return Optional.ofNullable(contents.get("/v2/%s/manifests/%s".formatted(name, tag)))
                .map(content -> digest(content.bytes));
    }

    /** The JSON that was pushed as a blob. */
    Optional<JsonNode> blob(String name, String digest) throws IOException {
        return json("/v2/%s/blobs/%s".formatted(name, digest));
    }

    private Optional<JsonNode> json(String path) throws IOException {
        Content content = contents.get(path);
        return content == null ? Optional.empty() : Optional.of(JSON.readTree(content.bytes));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            byte[] body = exchange.getRequestBody().readAllBytes();
            switch (exchange.getRequestMethod()) {
                case "GET", "HEAD" -> give(exchange, path);
                case "POST" -> begin(exchange, path);
                case "PATCH" -> upload(exchange, path, body);
                case "PUT" -> put(exchange, path, body);
                default -> exchange.sendResponseHeaders(405, -1);
            }
        }
    }

    private void give(HttpExchange exchange, String path) throws IOException {
        Content content = path.equals("/v2/") ? new Content("", new byte[0]) : contents.get(path);
        if (content == null) {
            exchange.sendResponseHeaders(404, -1);
            return;
        }
        exchange.getResponseHeaders().set("Content-Type", content.type);
        exchange.getResponseHeaders().set("Docker-Content-Digest", digest(content.bytes));
        exchange.getResponseHeaders().set("Content-Length", Integer.toString(content.bytes.length));
        boolean whole = exchange.getRequestMethod().equals("GET") && content.bytes.length > 0;
        exchange.sendResponseHeaders(200, whole ? content.bytes.length : -1);
        if (whole) {
            exchange.getResponseBody().write(content.bytes);
        }
    }

    /** Starts an upload. Cross-repository mounts are optional for a registry, so such blobs are uploaded too. */
    private static void begin(HttpExchange exchange, String path) throws IOException {
        exchange.getResponseHeaders().set("Location", path + UUID.randomUUID());
        exchange.sendResponseHeaders(202, -1);
    }

    private void upload(HttpExchange exchange, String path, byte[] body) throws IOException {
        uploads.put(path, body);
        exchange.getResponseHeaders().set("Location", path);
        exchange.sendResponseHeaders(202, -1);
    }

    /** Completes an upload, or stores a manifest. */
    private void put(HttpExchange exchange, String path, byte[] body) throws IOException {
        byte[] uploaded = uploads.remove(path);
        byte[] bytes = uploaded == null ? body : uploaded;
        String digest = digest(bytes);
        String parent = path.substring(0, path.lastIndexOf('/') + 1).replace("/uploads/", "/");
        Content content =
                new Content(
                        Optional.ofNullable(exchange.getRequestHeaders().getFirst("Content-Type"))
                                .orElse("application/octet-stream"),
                        bytes);
        contents.put(parent + digest, content);
        if (uploaded == null) {
            contents.put(path, content);
        }
        exchange.getResponseHeaders().set("Docker-Content-Digest", digest);
        exchange.sendResponseHeaders(201, -1);
    }

    private static String digest(byte[] bytes) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
            return "sha256:" + HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    @Override
    public void close() {
        pullServers.forEach(pulls -> pulls.stop(0));
        server.stop(0);
        threads.close();
    }
}
