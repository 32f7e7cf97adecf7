package io.timecoin.timenet.kubernetes.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.PseudoTerminal;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.stub.SelfSigned;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.kubernetes.ClusterFailures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins through a kubeconfig's plugin, which here is a shell script. */
class CredentialPluginTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String VERSION = "client.authentication.k8s.io/v1";
    private static final String NUMBERED_TOKEN = "answer '\"token\": \"token-'$run'\"'";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final HttpServer api = HttpServer.create(LOOPBACK, 0);
    private final Path home;
    private final Path folder;
    private volatile Set<String> refused = Set.of();
    private String cluster = "server: 'http://127.0.0.1:%d'".formatted(api.getAddress().getPort());

    CredentialPluginTest(@TempDir Path home) throws IOException {
        this.home = home;
        folder = Files.createDirectory(home.resolve(".kube"));
        api.createContext("/", this::serve);
        api.start();
    }

    @AfterEach
    void stop() {
        api.stop(0);
    }

    @Test
    void aPluginThatWarnsOnStandardErrorIsRunOnceForAllRequests() throws IOException {
        writePlugin("echo 'a warning of the test plugin' >&2; " + NUMBERED_TOKEN);

        request("", 2);

        assertThat(logins).containsExactly("Bearer token-1", "Bearer token-1");
    }

    @Test
    void aRefusedTokenIsRenewed() throws IOException {
        writePlugin(NUMBERED_TOKEN);
        refused = Set.of("Bearer token-1");

        request("", 2);

        assertThat(logins).containsExactly("Bearer token-1", "Bearer token-2", "Bearer token-2");
    }

    @Test
    void anExpiredTokenIsRenewedBeforeItIsSent() throws IOException {
        writePlugin(
                "answer '\"token\": \"token-'$run'\", \"expirationTimestamp\": \"200'$run'-01-01T02:00:00+02:00\"'");

        request("", 2);

        assertThat(logins).containsExactly("Bearer token-2", "Bearer token-2");
    }

    @Test
    void aRenewalThatFailsIsReportedAsThePluginsFailure() throws IOException {
        writePlugin(
                "[ $run = 1 ] || exit 7; answer '\"token\": \"old\", \"expirationTimestamp\": \"2001-01-01T00:00:00Z\"'");
        refused = Set.of("Bearer old");

        KubernetesClientException failure = catchThrowableOfType(KubernetesClientException.class, () -> request("", 1));

        assertThat(ClusterFailures.explain(failure))
                .hasMessageStartingWith("the kubeconfig's login plugin ./plugin failed with exit code 7");
        assertThat(Files.readAllLines(folder.resolve("runs"))).as("a login and one renewal").hasSize(2);
    }

    @Test
    void thePluginGetsItsArgumentsVariablesAndCluster() throws IOException {
        Files.writeString(folder.resolve("ca.crt"), "pem");
        cluster =
                "server: 'https://api.example', certificate-authority: ca.crt, extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: a}}]";
        writePlugin("printf '%s\\n' \"$1\" \"$PROFILE\" \"$KUBERNETES_EXEC_INFO\" > given; " + NUMBERED_TOKEN);

        load("args: ['$HOME; *'], env: [{name: PROFILE, value: pay}], provideClusterInfo: true")
                .plugin()
                .orElseThrow()
                .run(context().terminal());

        List<String> given = Files.readAllLines(folder.resolve("given"));
        assertThat(given).startsWith("$HOME; *", "pay");
        assertThat(JSON.readTree(given.getLast()))
                .isEqualTo(
                        JSON.readTree(
                                """
                                {"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential",
                                 "spec": {"interactive": false, "cluster": {
                                   "server": "https://api.example", "certificate-authority-data": "cGVt", "config": {"audience": "a"}}}}
                                """));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    exit 3 | `` | failed with exit code 3
                    true | `` | printed no ExecCredential
                    echo secret | `` | printed no ExecCredential
                    answer '' | `` | printed no ExecCredential
                    answer '"token": "secret", "expirationTimestamp": "soon"' | `` | printed no ExecCredential
                    echo '{"apiVersion": "v0", "status": {"token": "secret"}}' | `` | printed no ExecCredential
                    answer '"clientCertificateData": "no", "clientKeyData": "secret"' | `` | cannot be read
                    answer '"token": "secret\\u200bsecret"' | `` | not one line of printable ASCII
                    exec yes secret | `` | printed more than 1048576 bytes
                    true | interactiveMode: Always | needs a terminal
                    """)
    void aPluginThatGivesNoCredentialIsNamedWithoutItsOutput(String script, String fields, String error)
            throws IOException {
        writePlugin(script);

        assertThatThrownBy(() -> request(fields, 1))
                .isInstanceOf(CommandException.class)
                .hasMessageContainingAll("login plugin", error)
                .hasMessageNotContaining("secret");
    }

    @Test
    void aMissingPluginIsReportedWithItsInstallHint() {
        assertThatThrownBy(() -> request("installHint: ask your administrator", 1))
                .isInstanceOf(CommandException.class)
                .hasMessageContainingAll("./plugin could not be run", "ask your administrator");
    }

    @Test
    void theFirstFileThatHasTheUserDecides() throws IOException {
        Path plugin = writeKubeconfig("");
        Path token = Files.writeString(home.resolve("token"), "users: [{name: me, user: {token: own}}]");

        assertThat(read(token, plugin).plugin()).isEmpty();
        assertThat(read(plugin, token).plugin()).isPresent();
    }

    /** kubectl 1.32 wrote both files, with {@code null} for each empty list. */
    @Test
    void theFilesThatKubectlWritesAreRead() throws IOException {
        Path written = Path.of("src/test/resources/kubectl");
        Path config = Files.copy(written.resolve("with-plugin"), folder.resolve("config"));
        writePlugin("answer '\"token\": \"new\"' | sed s,/v1,/v1beta1,");
        Files.move(folder.resolve("plugin"), Files.createDirectory(folder.resolve("bin")).resolve("plugin"));

        Kubeconfig loaded = read(written.resolve("only-context"), config);

        assertThat(loaded.plugin().orElseThrow().run(context().terminal()).token()).hasValue("new");
    }

    @Tag("slow")
    @Test
    void aPluginsClientCertificateIsPresented() throws Exception {
        SelfSigned identity = SelfSigned.in(home);
        HttpsServer mutual = HttpsServer.create(LOOPBACK, 0);
        mutual.setHttpsConfigurator(
                new HttpsConfigurator(identity.tls()) {
                    @Override
                    public void configure(HttpsParameters connection) {
                        SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                        parameters.setNeedClientAuth(true);
                        connection.setSSLParameters(parameters);
                    }
                });
        mutual.createContext("/", this::serve);
        Files.writeString(folder.resolve("ca.crt"), identity.certificatePem());
        cluster =
                "server: 'https://127.0.0.1:%d', certificate-authority: ca.crt"
                        .formatted(mutual.getAddress().getPort());
        Map<String, String> status =
                Map.of("clientCertificateData", identity.certificatePem(), "clientKeyData", identity.keyPem());
        JSON.writeValue(folder.resolve("answer").toFile(), Map.of("apiVersion", VERSION, "status", status));
        writePlugin("cat answer");

        mutual.start();
        try {
            request("", 1);
        } finally {
            mutual.stop(0);
        }

        assertThat(logins).containsExactly("null");
    }

    @Tag("slow")
    @Test
    void aUserSeesAndAnswersThePluginsPromptOnceForACommand() throws IOException {
        writeKubeconfig("interactiveMode: IfAvailable");
        writePlugin("printf 'One-time code: ' >&2; read code; answer '\"token\": \"'$code-$run'\"'");
        PseudoTerminal.launcher(home.resolve("timenet"), Timenet.class);

        try (PseudoTerminal terminal = new PseudoTerminal(home, "./timenet ls --on current | cat")) {
            terminal.answer("One-time code: ", "123456\n");

            assertThat(terminal.finish()).contains("NETWORK").containsOnlyOnce("One-time code");
        }
        assertThat(logins).containsOnly("Bearer 123456-1");
    }

    /**
     * The script runs in the kubeconfig's folder. It has the number of its run, and a function that prints a status.
     */
    private void writePlugin(String script) throws IOException {
        Path plugin = folder.resolve("plugin");
        Files.writeString(
                plugin,
                """
                #!/bin/sh
                cd "$(dirname "$0")"; echo >> runs; run=$(grep -c '' runs)
                answer() { echo '{"apiVersion": "%s", "kind": "ExecCredential", "status": {'"$1"'}}'; }
                %s
                """
                        .formatted(VERSION, script));
        Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwx------"));
    }

    private Path writeKubeconfig(String execFields) throws IOException {
        return Files.writeString(
                folder.resolve("config"),
                """
                current-context: work
                contexts: [{name: work, context: {cluster: work, user: me}}]
                clusters: [{name: work, cluster: {%s}}]
                users: [{name: me, user: {exec: {apiVersion: %s, command: ./plugin, %s}}}]
                """
                        .formatted(cluster, VERSION, execFields));
    }

    private Kubeconfig load(String execFields) throws IOException {
        return read(writeKubeconfig(execFields));
    }

    private static Kubeconfig read(Path... files) {
        return Kubeconfigs.load(List.of(files), Optional.empty(), Map.of());
    }

    private void request(String execFields, int times) throws IOException {
        try (KubernetesClient client = load(execFields).connect(context())) {
            for (int i = 0; i < times; i++) {
                assertThat(client.namespaces().withName("absent").get()).isNull();
            }
        }
    }

    /** Its time is in the middle of 2001, and it has no terminal. */
    private CliContext context() {
        return new CliContext(
                Directories.find(Map.of(), home, _ -> {}),
                Path.of("java"),
                Optional.empty(),
                Clock.fixed(Instant.parse("2001-07-01T00:00:00Z"), ZoneOffset.UTC),
                new Terminal(System.out, System.err, false));
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String login = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            logins.add(login);
            int status = refused.contains(login) ? 401 : 404;
            byte[] body =
                    "{\"kind\": \"Status\", \"apiVersion\": \"v1\", \"code\": %d}".formatted(status).getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
