package io.timecoin.operator.platform.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The processes of etcd and kube-apiserver on loopback, with one admin. They end with this JVM at the latest. */
public final class ControlPlane implements AutoCloseable {
    /** Startup takes seconds, or minutes on a heavily loaded machine. */
    public static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(4);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Path programs;
    private final Path folder;
    private final String token = UUID.randomUUID().toString();
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final int port;

    /**
     * Starts both, and waits until the API server is ready. If it fails, nothing is left running.
     *
     * @param programs the directory with etcd, kube-apiserver and kubectl
     */
    public ControlPlane(Path programs) throws IOException {
        this.programs = programs;
        folder = Files.createTempDirectory("api-server");
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
        int etcd;
        int peers;
        try (ServerSocket first = freePort();
                ServerSocket second = freePort();
                ServerSocket third = freePort()) {
            port = first.getLocalPort();
            etcd = second.getLocalPort();
            peers = third.getLocalPort();
        }
        try {
            startEtcd(etcd, peers);
            startApiServer(etcd);
            Files.writeString(folder.resolve("kubeconfig"), kubeconfig());
            awaitReady();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static ServerSocket freePort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private void startEtcd(int clients, int peers) throws IOException {
        start(
                "etcd",
                "--data-dir=" + folder.resolve("etcd"),
                // The data lasts for one run, and a busy disk would delay every write.
                "--unsafe-no-fsync",
                "--listen-peer-urls=http://127.0.0.1:" + peers,
                "--listen-client-urls=http://127.0.0.1:" + clients,
                "--advertise-client-urls=http://127.0.0.1:" + clients);
    }

    private void startApiServer(int etcd) throws IOException {
        Path tokens = Files.writeString(folder.resolve("tokens.csv"), token + ",admin,admin,system:masters\n");
        Path key = Files.writeString(folder.resolve("accounts.key"), privateKey());
        start(
                "kube-apiserver",
                "--etcd-servers=http://127.0.0.1:" + etcd,
                "--cert-dir=" + folder,
                "--bind-address=127.0.0.1",
                "--secure-port=" + port,
                // The Service "kubernetes" can have no endpoint on loopback.
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--token-auth-file=" + tokens,
                "--authorization-mode=RBAC",
                "--service-account-issuer=https://localhost",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key,
                // No controller creates the default accounts that this plugin looks for.
                "--disable-admission-plugins=ServiceAccount",
                "--service-cluster-ip-range=10.0.0.0/24",
                "--allow-privileged",
                "--enable-priority-and-fairness=false");
    }

    private static String privateKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            // The default size takes seconds without the optimizing compiler.
            generator.initialize(2048);
            byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
            return "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
                    .formatted(Base64.getMimeEncoder().encodeToString(key));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has RSA", e);
        }
    }

    private void start(String program, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(programs.resolve(program).toString());
        builder.command().addAll(List.of(arguments));
        processes.add(
                builder.redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                        .start());
    }

    private Path log() {
        return folder.resolve("log");
    }

    private void awaitReady() throws IOException {
        long began = System.nanoTime();
        while (!isReady()) {
            if (!processes.stream().allMatch(Process::isAlive)
                    || System.nanoTime() - began > STARTUP_TIMEOUT.toNanos()) {
                throw new IllegalStateException(
                        "the API server did not start. It and etcd printed:\n" + Files.readString(log()));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private boolean isReady() {
        return kubectl("get", "--raw=/readyz", "--request-timeout=5s").equals("ok")
                && kubectl("get", "namespace/default", "-o=name").startsWith("namespace/");
    }

    /** The API server's port. */
    public int port() {
        return port;
    }

    /** The admin's kubeconfig, as YAML. */
    public String kubeconfig() {
        return """
        apiVersion: v1
        kind: Config
        current-context: test
        clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: "%s"}}]
        users: [{name: admin, user: {token: "%s"}}]
        contexts: [{name: test, context: {cluster: test, user: admin}}]
        """
                .formatted(port, folder.resolve("apiserver.crt"), token);
    }

    /** A directory for temporary files, which is deleted on close. */
    public Path folder() {
        return folder;
    }

    /** Runs kubectl as the admin; returns what it printed. */
    public String kubectl(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(programs.resolve("kubectl").toString());
        command.add("--kubeconfig=" + folder.resolve("kubeconfig"));
        command.add("--cache-dir=" + folder.resolve("kubectl-cache"));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void kill() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Override
    public void close() {
        kill();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
