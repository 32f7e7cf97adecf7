package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.docs.PageCommand;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands in docs/reference/api.md work as written and print the documented output. */
class ApiDocumentTest {
    private static final Path PAGE = Path.of("../../docs/reference/api.md");

    /** The node address used on the page. */
    private static final String ADDRESS = "127.0.0.1:24101";

    @Test
    void everyCommandPrintsWhatThePageSays(@TempDir Path folder) throws Exception {
        List<PageCommand> commands = PageCommand.of(PAGE);
        assertThat(commands).isNotEmpty().allMatch(command -> command.text().contains(ADDRESS));
        TestNode node = TestNode.network(folder, 1).getFirst();
        node.start();
        try {
            node.awaitHeight(1);
            InetSocketAddress rpc = node.node().rpcAddress();
            Path data = node.setup(Map.of()).config().dataDir();
            for (PageCommand written : commands) {
                PageCommand command = written.with(ADDRESS, "127.0.0.1:" + rpc.getPort()).with("DATA", data.toString());

                assertThat(command.run(folder))
                        .as("line %d of %s: %s", written.line(), PAGE, command.text())
                        .matches(command.expected());
            }
        } finally {
            node.stop();
        }
    }
}
