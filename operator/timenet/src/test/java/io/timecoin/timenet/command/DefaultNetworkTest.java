package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.PseudoTerminal;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.FreePorts;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that destroy data, with two networks and no {@code -n}. */
class DefaultNetworkTest {
    private static final String QUESTION = "[y/N] ";

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Path home;
    private final Directories directories;
    private final Networks networks;

    DefaultNetworkTest(@TempDir Path home) {
        this.home = home;
        directories = Directories.find(Map.of(), home, _ -> {});
        networks = new Networks(directories.networks());
    }

    @BeforeEach
    void createTwoNetworks() throws IOException {
        PortBlock ports = FreePorts.block();
        for (String name : List.of("joined", "testnet")) {
            TimeNetwork wanted = TestNetworks.withImage("time-node:1.0.0");
            wanted.getMetadata().setName(name);
            new NodeProvisioner(networks.network(name), ports).prepare(wanted);
            networks.network(name).setDesired(wanted);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"n\n", "\n", ""})
    void withoutAYesNothingIsDeleted(String answer) {
        assertThat(typing(answer, "down --data")).isEqualTo(2);

        assertThat(output().lines())
                .containsExactly(
                        "target: network testnet on this machine",
                        "There are several networks on this machine: joined, testnet.",
                        "Delete testnet with its chain and keys? [y/N] timenet: nothing was changed;"
                                + " name the network: timenet down -n NAME ...");
        assertThat(names()).containsExactly("joined", "testnet");
    }

    @Test
    void aYesDeletesTheDefaultNetwork() {
        assertThat(typing("y\n", "down --data")).isZero();

        assertThat(names()).containsExactly("joined");
    }

    @Test
    void aNamedNetworkAndTheOnlyOneAreDeletedWithoutAQuestion() {
        assertThat(typing("", "down --data -n testnet")).isZero();
        assertThat(typing("", "down --data")).isZero();

        assertThat(names()).isEmpty();
    }

    @Test
    void aScriptKeepsTheDefault() {
        assertThat(run(false, "", "down --data")).isZero();

        assertThat(names()).containsExactly("joined");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "down --data --force",
                "recover --lost free-0",
                "node gold-0 resync",
                "node gold-0 restore --rewind backup",
                "node gold-0 snapshot import file"
            })
    void everyCommandThatDestroysDataAsks(String command) {
        assertThat(typing("n\n", command)).isEqualTo(2);

        assertThat(output()).containsPattern("testnet.*\\? \\[y/N] timenet: nothing was changed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "down",
                "recover --dry-run",
                "recover --withdraw",
                "recover --lost free-0 --yes",
                "node gold-0 verify",
                "node gold-0 snapshot",
                "node gold-0 snapshot export file",
                "node gold-0 resync --help",
                "node -n testnet gold-0 resync"
            })
    void otherCommandsDoNotAsk(String command) {
        typing("n\n", command);

        assertThat(output()).isNotEmpty().doesNotContain(QUESTION);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"", " 2>&1 | tee log"})
    void aUserAtATerminalIsAskedWhereverTheOutputGoes(String redirection) throws IOException {
        try (PseudoTerminal terminal = start("./timenet down --data" + redirection)) {
            terminal.answer("Delete testnet with its chain and keys? " + QUESTION, "\n");

            assertThat(terminal.finish()).contains("timenet down -n NAME");
        }
        assertThat(names()).containsExactly("joined", "testnet");
    }

    @Tag("slow")
    @Test
    void aCommandWithRedirectedInputIsNotAskedAtATerminal() throws IOException {
        try (PseudoTerminal terminal = start("echo ready; ./timenet down --data < /dev/null")) {
            terminal.answer("ready", "n\n");

            assertThat(terminal.finish()).doesNotContain(QUESTION);
        }
        assertThat(names()).containsExactly("joined");
    }

    private PseudoTerminal start(String command) throws IOException {
        PseudoTerminal.launcher(home.resolve("timenet"), Timenet.class);
        return new PseudoTerminal(home, command);
    }

    private int typing(String answer, String command) {
        return run(true, answer, command);
    }

    private int run(boolean interactive, String input, String command) {
        PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        CliContext context =
                new CliContext(
                        directories,
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(
                                stream,
                                stream,
                                interactive,
                                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8))));
        return Timenet.run(context, command.split(" "));
    }

    private List<String> names() {
        return networks.all().stream().map(NetworkFolder::name).toList();
    }

    private String output() {
        return written.toString(StandardCharsets.UTF_8);
    }
}
