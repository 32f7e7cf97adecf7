package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcClient;
import io.timecoin.cli.context.LocalNodes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a node's container, the node's cookie is used without an option, but only for loopback. */
class ContainerCookieTest extends WithStubNode {
    private final LocalNodes nodes;

    ContainerCookieTest(@TempDir Path folder) throws IOException {
        super(folder);
        nodes = new LocalNodes(context, folder.resolve("cookie"));
    }

    @Test
    void aNodeOnLoopbackGetsTheCookie() throws Exception {
        node.answer("getblockcount", "7");

        try (RpcClient client = new RpcClient(nodes.access(URI.create(node.url())))) {
            assertThat(client.call(Calls.blockCount())).isEqualTo(7);
        }
    }

    /** Only selects the credentials; nothing connects to these hosts. */
    @ParameterizedTest
    @ValueSource(strings = {"node.example", "192.0.2.1", "127.0.0.1.example", "localhost@node.example"})
    void anyOtherHostGetsNoCookie(String host) {
        URI remote = URI.create(node.url().replace("127.0.0.1", host));

        assertThat(nodes.cookie(remote)).isEmpty();
        assertThat(nodes.access(remote).secret()).isEmpty();
    }
}
