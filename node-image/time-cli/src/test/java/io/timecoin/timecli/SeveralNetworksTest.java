package io.timecoin.timecli;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.masternode.AdmissionRule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands on a machine with two running networks. */
class SeveralNetworksTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Path folder;
    private final CliContext context;
    private final StubNode alpha;
    private final StubNode beta;

    SeveralNetworksTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        this.context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(out, out, false));
        Files.writeString(folder.resolve("passphrase"), "correct horse");
        this.alpha = run("alpha");
        this.beta = run("beta");
    }

    @AfterEach
    void close() {
        alpha.close();
        beta.close();
    }

    @Test
    void networkThatIsNamedIsAsked() {
        assertThat(TimeCli.run(context, "get-block-count", "-n", "beta")).isZero();

        assertThat(printed()).isEqualTo("7\n");
        assertThat(beta.calls()).containsExactly("getblockcount[]");
        assertThat(alpha.calls()).isEmpty();
    }

    @Test
    void whichNetworkIsMeantIsAskedBackWithTheChoices() {
        assertThat(TimeCli.run(context, "get-block-count")).isEqualTo(2);

        assertThat(printed()).contains("-n alpha, -n beta");
        assertThat(alpha.calls()).isEmpty();
        assertThat(beta.calls()).isEmpty();
    }

    @Test
    @Tag("slow")
    void walletAsksItsOwnNetwork() {
        assertThat(wallet("create", "-n", "beta")).isZero();

        assertThat(wallet("balance")).isZero();

        assertThat(beta.calls()).anyMatch(call -> call.startsWith("listunspent"));
        assertThat(alpha.calls()).isEmpty();
    }

    private int wallet(String... command) {
        List<String> all = new ArrayList<>(List.of("wallet"));
        all.addAll(List.of(command));
        all.addAll(List.of("--passphrase-file", folder.resolve("passphrase").toString()));
        return TimeCli.run(context, all.toArray(String[]::new));
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    /** Creates a network of one node, which this process simulates. */
    private StubNode run(String name) throws IOException {
        Genesis genesis =
                new Genesis(
                        name,
                        NetworkType.TESTNET,
                        2,
                        1,
                        AdmissionRule.CLOSED,
                        RuleSet.NEWEST,
                        WithStubNode.GENESIS.members(),
                        List.of());
        StubNode node = new StubNode();
        node.answer("getgenesis", "{\"hash\":\"%s\",\"settings\":%s}".formatted(genesis.hash(), genesis.toJson()));
        node.answer("getblockcount", "7");
        node.answer("listunspent", "[]");
        Path network = context.directories().networks().resolve(name);
        StateFiles.writeText(network.resolve("network.yaml"), "kind: TimeNetwork");
        StateFiles.writeText(network.resolve("genesis.json"), genesis.toJson());
        StateFiles.write(network.resolve("ports.json"), new PortBlock(URI.create(node.url()).getPort() - 1));
        Path free = network.resolve("nodes/free-0");
        StateFiles.writeText(free.resolve("assignment.json"), "{\"slot\": 0, \"pool\": \"free\"}");
        ProcessHandle self = ProcessHandle.current();
        Instant started = self.info().startInstant().orElseThrow();
        StateFiles.write(free.resolve("process.json"), new ProcessRecord(self.pid(), started, "1", 0, null, null));
        StateFiles.writeText(free.resolve("data/rpc.cookie"), StubNode.SECRET);
        return node;
    }
}
