package io.timecoin.node.rpc.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.rpc.http.Route.Audience;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessControlTest {
    private static final String SECRET = "0123456789abcdef";

    private final AccessControl access =
            new AccessControl(List.of(new BearerToken("another-secret-of-16"), new BearerToken(SECRET)), Set.of());

    @Test
    void openRoutesAskNobodyForAnything() throws Exception {
        assertThat(access.refusal(request("192.0.2.7", ""), Audience.ANYONE)).isEmpty();
    }

    @Test
    void trustedRoutesAskForACredentialWhereverTheClientIs() throws Exception {
        // A proxy on the node's host, and a service mesh's sidecar, forward from loopback.
        for (String client : List.of("127.0.0.1", "127.0.0.6", "::1", "192.0.2.7")) {
            assertUnauthorized(Audience.TRUSTED, client, "");
            assertThat(access.refusal(request(client, "Bearer " + SECRET), Audience.TRUSTED)).isEmpty();
        }
    }

    @Test
    void anyCredentialOpensARouteWhereverTheClientIs() throws Exception {
        for (String client : List.of("127.0.0.1", "192.0.2.7")) {
            for (String header : List.of("Bearer " + SECRET, "bearer  another-secret-of-16")) {
                assertThat(access.refusal(request(client, header), Audience.AUTHENTICATED)).isEmpty();
            }
        }
    }

    @Test
    void authenticatedRoutesAskForACredentialOnThisMachineToo() throws Exception {
        for (String header : List.of("", SECRET, "Basic " + SECRET, "Bearer " + SECRET + "0")) {
            assertUnauthorized(Audience.AUTHENTICATED, "127.0.0.1", header);
        }
    }

    @Test
    void clientTokenOpensCallsButNoTrustedRouteEvenOnLoopback() throws Exception {
        AccessControl withClient =
                new AccessControl(List.of(), new ClientAccess(() -> List.of(new BearerToken(SECRET)), false), Set.of());

        for (String address : List.of("127.0.0.1", "192.0.2.7")) {
            Request request = request(address, "Bearer " + SECRET);
            assertThat(withClient.refusal(request, Audience.AUTHENTICATED)).isEmpty();
            assertThat(withClient.refusal(request, Audience.TRUSTED)).map(Response::status).contains(403);
            assertThat(withClient.isAdministrator(request)).isFalse();
        }
    }

    @Test
    void withoutAnyCredentialNobodyGetsIn() throws Exception {
        AccessControl closed = new AccessControl(List.of(), Set.of());

        assertThat(closed.refusal(request("::1", "Bearer " + SECRET), Audience.AUTHENTICATED))
                .map(Response::status)
                .contains(401);
    }

    @Test
    void secretMayBeThePasswordOfAnyUser() throws Exception {
        for (String user : List.of("__cookie__", "", "me")) {
            assertThat(access.refusal(request("::1", basic(user + ":" + SECRET)), Audience.AUTHENTICATED)).isEmpty();
        }
        assertUnauthorized(Audience.AUTHENTICATED, "127.0.0.1", basic(SECRET + ":"));
        assertUnauthorized(Audience.AUTHENTICATED, "127.0.0.1", basic(SECRET));
        assertUnauthorized(Audience.AUTHENTICATED, "127.0.0.1", "Basic ?");
    }

    private static String basic(String userAndPassword) {
        return "Basic " + Base64.getEncoder().encodeToString(userAndPassword.getBytes(UTF_8));
    }

    /** The server's own page is allowed, under any address by which the browser reaches it. */
    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:24101, 127.0.0.1:24101",
        "http://localhost:8080, LOCALHOST:8080",
        "http://testnet.localhost:8080, testnet.localhost:8080",
        "http://[::1]:24101, [0:0:0:0:0:0:0:1]:24101",
        "http://192.0.2.7, 192.0.2.7:80",
        "https://192.0.2.7, 192.0.2.7",
    })
    void ownPageMayCall(String origin, String host) throws Exception {
        assertThat(fromPage(origin, host)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:8080, 127.0.0.1:24101", // another local server
        "http://localhost:24101, 127.0.0.1:24101",
        "http://other.example:8080, 127.0.0.1:24101",
        "http://example.org:24101, example.org:24101", // DNS rebinding
        "http://1.example.org, 1.example.org",
        "null, 127.0.0.1:24101",
        "file://, 127.0.0.1:24101",
        "http://[::1, [::1",
    })
    void otherPagesMayNot(String origin, String host) throws Exception {
        assertThat(fromPage(origin, host))
                .hasValueSatisfying(answer -> {
                    assertThat(answer.status()).isEqualTo(403);
                    assertThat(answer.body().toString()).contains("rpc.origins", origin);
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://wallet.example",
                "https://WALLET.example",
                "https://wallet.example:443",
                "http://localhost:3000",
                "https://other.example",
            })
    void namedPageMayCallInAnySpelling(String origin) throws Exception {
        assertThat(fromPage(origin, "node.example")).isEmpty();
    }

    private Optional<Response> fromPage(String origin, String host) throws Exception {
        AccessControl named =
                new AccessControl(
                        access.credentials(), Set.of("https://wallet.example/", "localhost:3000", "other.example"));
        return named.refusal(
                request("127.0.0.1", Map.of("authorization", "Bearer " + SECRET, "origin", origin, "host", host)),
                Audience.AUTHENTICATED);
    }

    @Test
    void requestThatAnotherSiteHasCausedIsRefusedWithoutAnOriginToo() throws Exception {
        Request caused =
                request("127.0.0.1", Map.of("sec-fetch-site", "cross-site", "authorization", "Bearer " + SECRET));
        Request typed = request("127.0.0.1", Map.of("sec-fetch-site", "none", "authorization", "Bearer " + SECRET));

        assertThat(access.refusal(caused, Audience.TRUSTED)).map(Response::status).contains(403);
        assertThat(access.refusal(typed, Audience.TRUSTED)).isEmpty();
    }

    @Test
    void pageIsNeverToldToAskForAPassword() throws Exception {
        Request page = request("127.0.0.1", Map.of("origin", "http://127.0.0.1:24101", "host", "127.0.0.1:24101"));

        assertThat(access.refusal(page, Audience.AUTHENTICATED))
                .map(answer -> answer.headers().get("WWW-Authenticate"))
                .contains("Bearer");
    }

    @Test
    void pagePresentsItsSecretAsAProtocolOfItsWebSocket() throws Exception {
        Request page = request("192.0.2.7", Map.of("sec-websocket-protocol", "jsonrpc, bearer." + SECRET));
        Request wrong = request("192.0.2.7", Map.of("sec-websocket-protocol", "jsonrpc, bearer.x"));

        assertThat(access.refusal(page, Audience.AUTHENTICATED)).isEmpty();
        assertThat(access.refusal(wrong, Audience.AUTHENTICATED)).isPresent();
    }

    @Test
    void credentialOfAPageDoesNotHelpIt() throws Exception {
        Request page = request("127.0.0.1", "Bearer " + SECRET, "https://example.org");

        assertThat(access.refusal(page, Audience.TRUSTED)).map(Response::status).contains(403);
        assertThat(access.refusal(page, Audience.ANYONE)).isEmpty();
    }

    @Test
    void tokenIsReadFromItsFileWithoutTheLineEnd(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("token"), SECRET + "\n");

        assertThat(BearerToken.read(file).matches("Bearer " + SECRET)).isTrue();
    }

    @Test
    void tokenThatCouldBeGuessedIsRefused() {
        assertThatThrownBy(() -> new BearerToken("secret"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at least 16 characters");
    }

    private void assertUnauthorized(Audience audience, String client, String authorization) throws Exception {
        assertThat(access.refusal(request(client, authorization), audience))
                .hasValueSatisfying(answer -> {
                    assertThat(answer.status()).isEqualTo(401);
                    assertThat(answer.headers()).containsEntry("WWW-Authenticate", "Basic realm=\"jsonrpc\", Bearer");
                    assertThat(answer.body().toString()).contains("Authorization: Bearer");
                });
    }

    private static Request request(String client, String authorization) throws Exception {
        return request(client, authorization, "");
    }

    private static Request request(String client, String authorization, String origin) throws Exception {
        return request(
                client,
                Stream.of(
                                Map.entry("authorization", authorization),
                                Map.entry("origin", origin),
                                Map.entry("host", "127.0.0.1:24101"))
                        .filter(header -> !header.getValue().isEmpty())
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private static Request request(String client, Map<String, String> headers) throws Exception {
        return new Request(
                "POST", "/", headers, InetAddress.ofLiteral(client), false, Bytes.EMPTY, new MemoryBudget(0).lease());
    }
}
