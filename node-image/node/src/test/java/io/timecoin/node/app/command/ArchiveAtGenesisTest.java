package io.timecoin.node.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.app.Main;
import io.timecoin.node.app.runtime.TestNode;
import io.timecoin.node.log.RecordedLog;
import io.timecoin.node.store.StoreSummary;
import io.timecoin.node.store.backup.Archive;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveAtGenesisTest {
    @Test
    @Tag("slow")
    void aChainWithoutBlocksIsArchivedAtHeightZero(@TempDir Path directory) throws Exception {
        // One masternode of two is no quorum, so the chain stays at genesis.
        List<TestNode> nodes = TestNode.network(directory, 2);
        TestNode node = nodes.getFirst();
        Path archive = directory.resolve("archive");
        node.start();
        try (RecordedLog log = new RecordedLog("node")) {
            TestNode.connect(nodes);

            int code =
                    Main.commandLine().execute("archive", archive.toString(), "--config", node.configFile().toString());

            assertThat(code).isZero();
            assertThat(log.lines())
                    .anyMatch(line -> line.contains("node started"))
                    .noneMatch(line -> line.contains("not a masternode"));
        } finally {
            node.stop();
        }
        Path backup = Archive.findBackup(archive, node.setup(Map.of()).genesis().hash());
        assertThat(StoreSummary.read(backup).head().orElseThrow().height()).isZero();
    }
}
