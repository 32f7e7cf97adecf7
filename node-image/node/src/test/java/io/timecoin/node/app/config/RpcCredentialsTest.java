package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.api.ApiMethod;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.OpenRpc;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.RpcSocket;
import io.timecoin.node.app.Main;
import io.timecoin.node.app.command.NodeExitCode;
import io.timecoin.node.app.runtime.TestNode;
import io.timecoin.node.rpc.http.BearerToken;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Client tokens and TLS of a running node, and their renewal. */
class RpcCredentialsTest {
    private static final Path FIXTURES = Path.of("src/test/resources/tls");
    private static final String TOKEN = "the-first-client-token";
    private static final String NEXT_TOKEN = "the-second-client-token";

    private final Path tokens;
    private final Path certFile;
    private final Path keyFile;
    private final TestNode node;

    RpcCredentialsTest(@TempDir Path folder) throws Exception {
        tokens = Files.createDirectory(folder.resolve("clients"));
        certFile = folder.resolve("tls.crt");
        keyFile = folder.resolve("tls.key");
        node = TestNode.network(folder, 1).getFirst();
        Files.writeString(tokens.resolve("token"), TOKEN + "\n");
    }

    @AfterEach
    void stop() throws InterruptedException {
        node.stop();
    }

    @Test
    @Tag("slow")
    void clientTokenCannotStopTheNodeAndRotatesWithoutARestart() throws Exception {
        Files.writeString(tokens.resolve("typo"), "short");
        node.start(Map.of("rpc.clientTokenDir", tokens.toString()));
        NodeAccess first = access("http", TOKEN);

        assertThat(outcome(first, "uptime")).isEqualTo("OK");
        assertThat(outcome(first, "stop")).isEqualTo("FORBIDDEN");
        assertThat(
                        OpenRpc.read().methods().stream()
                                .map(ApiMethod::name)
                                .filter(name -> name.endsWith("recovery"))
                                .filter(name -> !name.equals("getrecovery")))
                .hasSize(6)
                .allSatisfy(name -> assertThat(outcome(first, name)).isEqualTo("FORBIDDEN"));
        assertThat(outcome(access("http", "short"), "uptime")).isEqualTo("UNAUTHORIZED");
        try (RpcSocket socket = RpcSocket.open(first, _ -> {})) {
            assertThatThrownBy(() -> socket.call("stop")).hasMessageContaining("a client token cannot call stop");

            Files.writeString(tokens.resolve("next"), NEXT_TOKEN);
            Files.delete(tokens.resolve("token"));
            node.await("the first token to be revoked", () -> outcome(first, "uptime").equals("UNAUTHORIZED"));

            assertThatThrownBy(() -> socket.call("uptime")).hasMessageContaining("1008");
        }
        assertThat(outcome(access("http", NEXT_TOKEN), "uptime")).isEqualTo("OK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkcs1", "sec1", "pkcs8"})
    void clientsUseTlsOnThePortWhereProbesAndAdministratorsNeedNone(String format) throws Exception {
        install(format, format);
        node.start(withTls());
        NodeAccess trusting = access("https", TOKEN).trusting(FIXTURES.resolve("ca.crt"));

        assertThat(outcome(trusting, "rpc.discover")).isEqualTo("OK");
        try (RpcSocket socket = RpcSocket.open(trusting, _ -> {})) {
            assertThat(socket.call("rpc.discover").has("methods")).isTrue();
        }
        assertThatThrownBy(() -> RpcSocket.open(access("https", TOKEN), _ -> {}))
                .hasMessageContaining("is its CA trusted");
        assertThat(outcome(access("http", TOKEN), "uptime")).isEqualTo("HTTP_403");
        assertThat(node.get("/health/live")).contains("\"live\":true");
        assertThat(node.call("uptime").isNumber()).isTrue();
    }

    @Test
    @Tag("slow")
    void renewedCertificateIsServedWithoutARestart() throws Exception {
        install("pkcs1", "pkcs1");
        node.start(withTls());
        NodeAccess pinned = access("https", TOKEN).trusting(FIXTURES.resolve("sec1.crt"));
        assertThat(outcome(pinned, "uptime")).isEqualTo("UNREACHABLE");

        install("sec1", "sec1");

        node.await("the renewed certificate", () -> outcome(pinned, "uptime").equals("OK"));
    }

    @Test
    void onlyAPodWithATokenFileIsOneOfTheOperator() throws Exception {
        Map<String, String> pod = Map.of("KUBERNETES_SERVICE_HOST", "10.0.0.1", "POD_NAME", "gold-0");
        NodeConfig withToken = node.setup(Map.of("rpc.tokenFile", tokens.resolve("token").toString())).config();

        assertThat(NodeRole.of(withToken, pod)).isEqualTo(NodeRole.POD);
        assertThat(NodeRole.of(withToken, Map.of())).isEqualTo(NodeRole.STANDALONE);
        assertThat(NodeRole.of(node.setup(Map.of()).config(), pod)).isEqualTo(NodeRole.STANDALONE);
    }

    @Test
    void halfRenewedCertificateLeavesThePreviousOneInUse() throws Exception {
        install("pkcs1", "pkcs1");
        RpcCredentials credentials = node.setup(withTls()).rpcCredentials();
        var before = credentials.certificate().orElseThrow();

        install("sec1", "pkcs1");
        credentials.reload();

        assertThat(credentials.certificate()).containsSame(before);
    }

    @Test
    void anExpiredCertificateDoesNotReplaceAValidOne() throws Exception {
        install("pkcs1", "pkcs1");
        RpcCredentials credentials = node.setup(withTls()).rpcCredentials();
        var before = credentials.certificate().orElseThrow();

        install("expired", "expired");
        credentials.reload();

        assertThat(credentials.certificate()).containsSame(before);
        assertThat(credentials.problems()).singleElement().asString().contains("expired at 2020");
    }

    @Test
    void anExpiredCertificateFailsTheCheckAndStopsNoNode() throws Exception {
        install("expired", "expired");
        StringWriter said = new StringWriter();

        int code =
                Main.commandLine()
                        .setErr(new PrintWriter(said, true))
                        .execute(
                                "config",
                                "check",
                                "--config",
                                node.configFile().toString(),
                                "--set",
                                "rpc.tls.certFile=" + certFile,
                                "--set",
                                "rpc.tls.keyFile=" + keyFile);
        node.start(withTls());

        assertThat(code).isEqualTo(NodeExitCode.BAD_CONFIGURATION);
        assertThat(said.toString()).contains("expired at 2020");
        assertThat(node.get("/metrics")).containsPattern("certificate_expiry_timestamp_seconds.* 1\\.58\\d+E9");
    }

    @Test
    void aRevocationTakesEffectWhateverElseIsWrong() throws Exception {
        Files.write(tokens.resolve("raw"), new byte[] {(byte) 0xc3, 0x28, 0, 0, 0, (byte) 0xff});
        Files.write(tokens.resolve("large"), new byte[100_000]);
        Map<String, String> settings = Map.of("rpc.clientTokenDir", tokens.toString());
        RpcCredentials credentials = node.setup(settings).rpcCredentials();
        assertThat(credentials.clients().tokens().get()).containsExactly(new BearerToken(TOKEN));

        Files.delete(tokens.resolve("token"));
        Files.writeString(tokens.resolve("next"), NEXT_TOKEN);
        credentials.reload();
        assertThat(credentials.clients().tokens().get()).containsExactly(new BearerToken(NEXT_TOKEN));

        Files.move(tokens, tokens.resolveSibling("gone"));
        credentials.reload();
        assertThat(credentials.clients().tokens().get()).isEmpty();
        assertThat(node.setup(settings).rpcCredentials().problems())
                .singleElement()
                .asString()
                .contains("cannot be listed");
    }

    @ParameterizedTest
    @CsvSource({
        "ca.crt,   sec1.key,  does not belong to the first certificate",
        "sec1.crt, pkcs1.key, cannot be used with the certificate",
        "sec1.crt, sec1.crt,  no unencrypted PEM private key",
        "README,   sec1.key,  no PEM certificate",
        "sec1.crt, missing,   no such file",
    })
    void certificateThatCannotBeUsedIsRefusedAtTheStart(String cert, String key, String problem) {
        Map<String, String> settings =
                Map.of(
                        "rpc.tls.certFile",
                        FIXTURES.resolve(cert).toString(),
                        "rpc.tls.keyFile",
                        FIXTURES.resolve(key).toString());

        assertThatThrownBy(() -> node.setup(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(problem);
    }

    private Map<String, String> withTls() {
        return Map.of(
                "rpc.clientTokenDir",
                tokens.toString(),
                "rpc.tls.certFile",
                certFile.toString(),
                "rpc.tls.keyFile",
                keyFile.toString());
    }

    private void install(String cert, String key) throws IOException {
        Files.copy(FIXTURES.resolve(cert + ".crt"), certFile, StandardCopyOption.REPLACE_EXISTING);
        Files.copy(FIXTURES.resolve(key + ".key"), keyFile, StandardCopyOption.REPLACE_EXISTING);
    }

    private NodeAccess access(String scheme, String token) {
        return new NodeAccess(URI.create(scheme + "://127.0.0.1:" + node.rpcPort()), Optional.of(token));
    }

    /** Returns OK, or the failure reason. */
    private static String outcome(NodeAccess access, String method) throws InterruptedException {
        try (RpcClient client = new RpcClient(access)) {
            client.call(method);
            return "OK";
        } catch (RpcException e) {
            return e.reason();
        }
    }
}
