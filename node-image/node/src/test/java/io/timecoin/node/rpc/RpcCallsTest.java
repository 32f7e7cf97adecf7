package io.timecoin.node.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.rpc.http.AccessControl;
import io.timecoin.node.rpc.http.HttpLimits;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Authorization, origin checks and rate limits of RPC calls. */
class RpcCallsTest extends ServedNode {
    RpcCallsTest(@TempDir Path folder) throws IOException {
        super(folder);
    }

    @Test
    void jsonRpcIsServedAtBothPaths() throws Exception {
        String call = "{\"jsonrpc\":\"2.0\",\"id\":7,\"method\":\"getblockcount\"}";

        assertThat(post("/", call).body()).isEqualToIgnoringNewLines("{\"jsonrpc\":\"2.0\",\"id\":7,\"result\":0}");
        assertThat(post("/rpc", call).body()).isEqualTo(post("/", call).body());
    }

    @Test
    void notificationHasNoContentToAnswerWith() throws Exception {
        HttpResponse<String> answer = post("/", "{\"jsonrpc\":\"2.0\",\"method\":\"getblockcount\"}");

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(answer.body()).isEmpty();
    }

    /** {@code curl -d} sends the first type, and many Bitcoin Core clients send the second. */
    @ParameterizedTest
    @ValueSource(strings = {"application/x-www-form-urlencoded", "text/plain", "application/json-rpc"})
    void callMayClaimAnyTypeOfContent(String type) throws Exception {
        HttpResponse<String> answer = post(call("getblockcount"), "Content-Type", type);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(json(answer).path("result").intValue()).isZero();
    }

    @Test
    void packedBodyIsRefusedWithTheReason() throws Exception {
        HttpResponse<String> answer = post("", "Content-Encoding", "gzip");

        assertThat(answer.statusCode()).isEqualTo(415);
        assertThat(answer.headers().firstValue("Accept-Encoding")).contains("identity");
        assertThat(error(answer)).contains("Content-Encoding: gzip");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'method':'getblockcount','params':[] | 200 | 'result':0,'error':null,'id':7",
                "'method':'nosuch' | 404 | 'result':null,'error':{'code':-32601,",
                "'params':[] | 400 | 'result':null,'error':{'code':-32600,",
                "'method':'getblockhash','params':[9] | 500 | 'result':null,'error':{'code':-5,",
            })
    void clientOfBitcoinCoreIsAnsweredAsItIsThere(String call, int status, String answered) throws Exception {
        String userAndPassword = Files.readString(folder.resolve(".cookie"));
        HttpRequest request =
                HttpRequest.newBuilder(uri("/"))
                        .header("Authorization", basic(userAndPassword))
                        .POST(BodyPublishers.ofString(quoted("{'id':7," + call + "}")))
                        .build();

        HttpResponse<String> answer = client.send(request, BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).startsWith("{" + quoted(answered)).contains("\"id\":7");
    }

    private static String basic(String userAndPassword) {
        return "Basic " + Base64.getEncoder().encodeToString(userAndPassword.getBytes(UTF_8));
    }

    private static String quoted(String json) {
        return json.replace('\'', '"');
    }

    private HttpResponse<String> post(String body, String header, String value) throws Exception {
        return client.send(
                request("/").header(header, value).POST(BodyPublishers.ofString(body)).build(),
                BodyHandlers.ofString());
    }

    @Test
    void webPagesMayNotCall() throws Exception {
        assertThat(fromPage("https://example.org", "POST").statusCode()).isEqualTo(403);
        assertThat(fromPage("https://example.org", "OPTIONS").headers().map())
                .doesNotContainKeys("access-control-allow-origin", "access-control-allow-methods");
    }

    @Test
    void pageThatIsConfiguredMayCallAndReadTheAnswer() throws Exception {
        HttpResponse<String> asked = fromPage("https://wallet.example", "OPTIONS");
        HttpResponse<String> called = fromPage("https://wallet.example", "POST");

        assertThat(asked.statusCode()).isEqualTo(204);
        assertThat(asked.headers().firstValue("Access-Control-Allow-Headers")).contains("Authorization, Content-Type");
        assertThat(called.statusCode()).isEqualTo(200);
        assertThat(called.headers().firstValue("Access-Control-Allow-Origin")).contains("https://wallet.example");
    }

    @Test
    void statusTellsCachesEveryHeaderThatItDependsOn() throws Exception {
        HttpResponse<String> fromPage =
                client.send(
                        request("/status").header("Origin", "https://wallet.example").build(), BodyHandlers.ofString());

        assertThat(get("/status").headers().allValues("Vary")).containsExactly("Prefer");
        assertThat(fromPage.headers().allValues("Vary")).containsExactly("Prefer, Origin");
    }

    @Test
    void jsonRpcAsksForTheCookieOnThisMachineToo() throws Exception {
        HttpResponse<String> answer =
                client.send(
                        HttpRequest.newBuilder(uri("/")).POST(BodyPublishers.ofString("{}")).build(),
                        BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(401);
        assertThat(error(answer)).contains("rpc.cookie in its data directory");
    }

    @Test
    void cookieIsReadableByItsOwnerOnlyAndNewAtEachStart() throws Exception {
        String before = Files.readString(cookieFile);
        Cookie.create(folder);

        assertThat(Files.readString(cookieFile)).isNotEqualTo(before);
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files)
                    .containsExactlyInAnyOrder(cookieFile, folder.resolve(".cookie"))
                    .allSatisfy(file ->
                            assertThat(Files.getPosixFilePermissions(file))
                                    .isEqualTo(PosixFilePermissions.fromString("rw-------")));
        }
    }

    @Test
    void methodsThatAreNotListedAreNotServed() throws Exception {
        restart(
                new RpcSettings(
                        ANY_PORT,
                        new AccessControl(List.of(cookie), Set.of()),
                        Set.of("getblockcount", "rpc.discover"),
                        1_000,
                        HttpLimits.DEFAULT,
                        Optional::empty));

        assertThat(result("getblockcount").intValue()).isZero();
        assertThat(json(post("/", call("stop"))).at("/error/code").intValue()).isEqualTo(-32601);
        assertThat(node.isStopped()).isFalse();
        assertThat(result("rpc.discover").path("methods").findValuesAsText("name"))
                .contains("getblockcount", "rpc.discover")
                .doesNotContain("stop", "getblock");
    }

    @Test
    void clientThatCallsTooOftenIsSlowedDown() throws Exception {
        restart(
                new RpcSettings(
                        ANY_PORT,
                        new AccessControl(List.of(cookie), Set.of()),
                        Set.of(),
                        1,
                        HttpLimits.DEFAULT,
                        Optional::empty));
        String three = "[%1$s,%1$s,%1$s]".formatted(call("uptime"));

        assertThat(json(post("/", three)).at("/error/code").intValue()).isEqualTo(-32005);
    }

    private HttpResponse<String> fromPage(String origin, String method) throws Exception {
        return client.send(
                request("/").header("Origin", origin).method(method, BodyPublishers.ofString(call("uptime"))).build(),
                BodyHandlers.ofString());
    }
}
