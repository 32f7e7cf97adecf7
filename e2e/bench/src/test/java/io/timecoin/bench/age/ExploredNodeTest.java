package io.timecoin.bench.age;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.console.Console;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExploredNodeTest {
    @Test
    void theExplorerLacksNothingButAnAnswerOfTheNode() throws Exception {
        NodeAccess stopped = new NodeAccess(PortBlock.anyFree(1).rpcUri(0), Optional.empty());
        try (Console console =
                        Console.start(new ExploredNode("voter-0", stopped), 0, Console.newKey(), Clock.systemUTC());
                HttpClient browser = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(console.address().resolve("blocks")).build();

            HttpResponse<String> page = browser.send(request, HttpResponse.BodyHandlers.ofString());

            assertThat(page.statusCode()).as(page.body()).isEqualTo(HttpURLConnection.HTTP_BAD_GATEWAY);
        }
    }
}
