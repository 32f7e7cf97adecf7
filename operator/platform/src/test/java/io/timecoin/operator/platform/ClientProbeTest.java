package io.timecoin.operator.platform;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.OpenRpc;
import io.timecoin.operator.rollout.network.ClientService;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.stub.SelfSigned;
import io.timecoin.stub.StubServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientProbeTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String OWN = "own-token";
    private static final String CLIENT = "client-token";

    private final Map<String, Integer> errors = new ConcurrentHashMap<>(Map.of("sendrawtransaction", -32_602));
    private final AtomicInteger requests = new AtomicInteger();
    private final NodeClient client = new NodeClient(Clock.systemUTC());
    private final StubServer node = new StubServer(this::answer);

    ClientProbeTest() throws IOException {}

    @AfterEach
    void stop() {
        node.close();
        client.close();
    }

    @Test
    void aMethodThatRefusesItsArgumentsIsServedAndIsNotAskedAgainAtOnce() {
        assertThat(probe(target(CLIENT))).isEqualTo(new ClientService.Answered(false, List.of()));
        probe(target(CLIENT));
        assertThat(requests).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-32_601, -32_006, -32_603})
    void namesAMethodThatIsUnknownForbiddenOrBroken(int code) {
        errors.put("listunspent", code);
        assertThat(probe(target(CLIENT))).isEqualTo(new ClientService.Answered(false, List.of("listunspent")));
    }

    @Test
    void aMethodThatIsBusyIsServed() {
        errors.put("listunspent", -32_004);
        assertThat(probe(target(CLIENT))).isEqualTo(new ClientService.Answered(false, List.of()));
    }

    @ParameterizedTest
    @CsvSource({"503, true", "429, true", "500, false"})
    void tellsAnOverloadFromAFailure(int status, boolean isBusy) throws IOException {
        try (StubServer failing = new StubServer(exchange -> StubServer.respond(exchange, status, "{}"))) {
            assertThat(probe(target(failing.uri(), Optional.empty(), CLIENT)))
                    .isInstanceOfSatisfying(
                            ClientService.Unanswered.class, found -> assertThat(found.isBusy()).isEqualTo(isBusy));
        }
    }

    @Test
    void oneKnownTokenOfARotationSuffices() {
        assertThat(client.clients().acceptedToken(target("newer-token", CLIENT))).contains(CLIENT);
    }

    @Test
    void withoutAKnownTokenTheNodesOwnShowsItsMethods() {
        errors.put("listunspent", -32_601);
        assertThat(probe(target("newer-token"))).isEqualTo(new ClientService.Answered(true, List.of("listunspent")));
        assertThat(probe(target())).isEqualTo(new ClientService.Answered(false, List.of("listunspent")));
    }

    @Test
    void callsOnlyMethodsThatTheApiHas() {
        assertThat(OpenRpc.read().document().path("methods").valueStream().map(method -> method.path("name").asText()))
                .containsAll(ClientProbe.METHODS);
    }

    @Test
    @Tag("slow")
    void usesHttpsAndTrustsOnlyTheCertificateOfTheSpec(@TempDir Path one, @TempDir Path other) throws Exception {
        SelfSigned served = SelfSigned.in(one);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(served.tls()));
        server.createContext("/", this::answer);
        server.start();
        try {
            URI rpc = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            assertThat(probe(target(rpc, Optional.of(SelfSigned.in(other).certificatePem()), CLIENT)).toString())
                    .contains("another certificate");
            assertThat(requests).hasValue(0);
            assertThat(probe(target(rpc, Optional.of(served.certificatePem()), CLIENT)))
                    .isEqualTo(new ClientService.Answered(false, List.of()));
        } finally {
            server.stop(0);
        }
    }

    private ClientService probe(ClientProbe.Target target) {
        return requireNonNull(client.clients().of(List.of(target)).get("gold-0"));
    }

    private ClientProbe.Target target(String... tokens) {
        return target(node.uri(), Optional.empty(), tokens);
    }

    private static ClientProbe.Target target(URI rpc, Optional<String> certificate, String... tokens) {
        return new ClientProbe.Target(
                "gold-0",
                new Instance("1", "a", Instant.EPOCH, 0),
                new NodeAccess(rpc, Optional.of(OWN)),
                List.of(tokens),
                certificate);
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        ArrayNode answers = JSON.createArrayNode();
        for (JsonNode call : JSON.readTree(exchange.getRequestBody())) {
            ObjectNode answer = answers.addObject().set("id", call.path("id"));
            Optional.ofNullable(errors.get(call.path("method").asText()))
                    .ifPresent(code -> answer.putObject("error").put("code", code));
        }
        boolean isKnown =
                Set.of("Bearer " + OWN, "Bearer " + CLIENT)
                        .contains(exchange.getRequestHeaders().getFirst("Authorization"));
        StubServer.respond(exchange, isKnown ? 200 : 401, answers.toString());
    }
}
