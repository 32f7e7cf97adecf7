package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.app.config.KeyFile;
import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.log.RecordedLog;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.masternode.Membership;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartupLogTest {
    private static final String WARNING = "the node only follows the chain";

    /** A node whose key is not in the genesis. */
    private final NodeSetup joiner;

    StartupLogTest(@TempDir Path directory) throws Exception {
        Path key = directory.resolve("joiner.pem");
        KeyFile.generate(key);
        joiner = TestNode.network(directory, 1).getFirst().setup(Map.of("keyFile", key.toString()));
    }

    @Test
    void aMasternodeThatJoinedAfterTheGenesisGetsNoWarning() {
        List<Member> members = new ArrayList<>(joiner.genesis().members());
        members.add(new Member(joiner.signer().publicKey(), MasternodeTier.FREE, "", "joiner"));

        assertThat(startupLines(new MemberSet(members))).singleElement().asString().contains("node started");
    }

    @Test
    void aKeyThatIsNotRegisteredGetsAWarning() {
        assertThat(startupLines(joiner.genesis().memberSet())).anyMatch(line -> line.contains(WARNING));
    }

    private List<String> startupLines(MemberSet registered) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        try (RecordedLog log = new RecordedLog("node")) {
            StartupLog.write(joiner, Membership.genesis(registered), address, address);
            return log.lines();
        }
    }
}
