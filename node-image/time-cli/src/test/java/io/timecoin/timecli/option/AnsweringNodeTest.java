package io.timecoin.timecli.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.stub.StubServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnsweringNodeTest {
    @Test
    void aNodeThatHangsOrSyncsYieldsToASyncedOne() throws Exception {
        try (ServerSocket hanging = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                StubServer syncing = node(false);
                StubServer synced = node(true)) {
            URI silent = URI.create("http://127.0.0.1:" + hanging.getLocalPort());

            assertThat(AnsweringNode.of(List.of(silent, syncing.uri(), synced.uri()))).isEqualTo(synced.uri());
        }
    }

    private static StubServer node(boolean isSynced) throws IOException {
        return new StubServer(exchange -> StubServer.respond(exchange, 200, "{\"synced\":" + isSynced + "}"));
    }
}
