package io.timecoin.console;

import static io.timecoin.console.RawHttp.LOCAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.console.network.NetworkChange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may read the console, and who may change the network through it. */
class ConsoleAccessTest {
    private static final String KEY = "a key";

    private FakeNetwork network;
    private Console console;

    @BeforeEach
    void start() throws IOException {
        network = new FakeNetwork(3);
        console = Console.start(network, 0, KEY, Clock.systemUTC());
    }

    @AfterEach
    void stop() {
        console.close();
        network.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/connections", "/rollout", "/charts", "/nothing", "/blocks"})
    void noAnswerHoldsACredential(String path) throws IOException {
        assertThat(RawHttp.request(console, "GET " + path, LOCAL).text())
                .doesNotContain("the secret of a node")
                .doesNotContain(KEY);
    }

    @ParameterizedTest
    @CsvSource({
        "Host: wallet.example,         Accept: */*,                    403",
        "Host: 127.0.0.1.example:24100,Accept: */*,                    403",
        "Host: localhost:24100,        Origin: http://wallet.example,  403",
        "Host: localhost:24100,        Origin: http://localhost:3000,  403",
        "Host: localhost:24100,        Origin: null,                   403",
        "Host: localhost:24100,        Origin: http://localhost:24100, 200",
        "Host: 10.244.1.7:8081,        Accept: */*,                    200",
        "Host: [fd00::7]:8081,         Accept: */*,                    200",
        "Host: 10.244.1.7:8081,        Origin: http://wallet.example,  403",
        "Host: [::1]:24100,            Accept: */*,                    200",
    })
    void onlyItsOwnPagesMayAsk(String host, String other, int status) throws IOException {
        assertThat(RawHttp.request(console, "GET /", host, other).status()).isEqualTo(status);
    }

    @Test
    void behindAnIngressItAnswersToTheNamesThatItWasGiven() throws IOException {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (Console named = Console.start(network, any, Set.of("chain.example"), KEY, Clock.systemUTC())) {
            assertThat(RawHttp.request(named, "GET /", "Host: chain.example", "Origin: https://chain.example").status())
                    .isEqualTo(200);
            assertThat(RawHttp.request(named, "GET /", "Host: other.example").text()).contains("spec.console.hosts");
        }
    }

    @Test
    void aChangeNeedsTheKeyAndItsOwnPage() throws IOException {
        String key = "Authorization: Bearer " + KEY;

        assertThat(RawHttp.request(console, "POST /rollout/pause", LOCAL).status()).isEqualTo(401);
        assertThat(RawHttp.request(console, "POST /rollout/pause", LOCAL, key + "x").status()).isEqualTo(401);
        assertThat(RawHttp.request(console, "POST /rollout/pause", LOCAL, key, "Origin: http://other.example").status())
                .isEqualTo(403);
        assertThat(network.changes).isEmpty();

        assertThat(RawHttp.request(console, "POST /rollout/pause", LOCAL, key).status()).isEqualTo(202);
        assertThat(network.changes).containsExactly(NetworkChange.PAUSE);
    }

    @Test
    void buttonsWorkBehindAProxyThatAsksForALoginAndRewritesTheHost() throws IOException {
        assertThat(pauseThroughProxy(KEY + "x", "same-origin")).isEqualTo(401);
        assertThat(pauseThroughProxy(KEY, "same-site")).isEqualTo(403);
        assertThat(network.changes).isEmpty();

        assertThat(pauseThroughProxy(KEY, "same-origin")).isEqualTo(202);
        assertThat(network.changes).containsExactly(NetworkChange.PAUSE);
    }

    private int pauseThroughProxy(String key, String site) throws IOException {
        return RawHttp.request(
                        console,
                        "POST /rollout/pause",
                        LOCAL,
                        "Origin: https://chain.example",
                        "Sec-Fetch-Site: " + site,
                        "Authorization: Basic b3BzOnNlY3JldA==",
                        "X-Console-Key: " + key)
                .status();
    }
}
