package io.timecoin.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WalletQueriesTest {
    private static final String BUSY = "{'error':{'code':-32004,'message':'busy','data':{'reason':'BUSY'%s}}}";

    private final List<String> progress = new ArrayList<>();

    @Test
    void aSummaryIsRequestedAgainWhileTheNodeCounts() throws Exception {
        assertThat(
                        summary(
                                BUSY.formatted(",'percent_done':40"),
                                BUSY.formatted(",'percent_done':80"),
                                "{'result':{'height':7,'addresses':[],'held':[],'held_complete':true}}"))
                .map(WalletCalls.Summary::height)
                .contains(7L);
        assertThat(progress).containsExactly("the node counts the coins: 40 %", "the node counts the coins: 80 %");
    }

    @Test
    void aNodeThatIsBusyForAnotherReasonIsNotAskedAgain() {
        assertThatThrownBy(() -> summary(BUSY.formatted(""))).hasMessage("busy");
    }

    @Test
    void aNodeThatDoesNotServeTheMethodHasNoSummary() throws Exception {
        assertThat(summary("{'error':{'code':-32601,'message':'no method'}}")).isEmpty();
    }

    /** Asks a node that gives these answers, written with single quotes, in turn. */
    private Optional<WalletCalls.Summary> summary(String... answers)
            throws IOException, RpcException, InterruptedException {
        Iterator<String> next = List.of(answers).iterator();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        byte[] body = next.next().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(200, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (RpcClient client = new RpcClient(new NodeAccess(url, Optional.empty()))) {
            return WalletQueries.summary(client, List.of(), progress::add);
        } finally {
            server.stop(0);
        }
    }
}
