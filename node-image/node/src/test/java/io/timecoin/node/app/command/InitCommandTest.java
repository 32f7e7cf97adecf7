package io.timecoin.node.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.file.UnusedKeyMark;
import io.timecoin.node.app.Main;
import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.app.config.GenesisLoader;
import io.timecoin.node.app.config.KeyFile;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.app.config.SetupFiles;
import io.timecoin.node.app.runtime.TestNode;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The command that sets up a node on a new host. */
class InitCommandTest {
    private static final String HASH = "ab".repeat(32);
    private static final String LINE =
            "time-join:mainnet/" + HASH + "/120000/" + HASH + "/a.example:24000,2001:db8::1:24000";

    @TempDir private Path folder;

    private final StringWriter said = new StringWriter();

    private String genesis = "";
    private Path node = Path.of("node");

    @BeforeEach
    void writeGenesis() throws Exception {
        TestNode.network(folder, 1);
        genesis = folder.resolve("genesis.json").toString();
        node = folder.resolve("a new/node");
    }

    private int init(Optional<String> typed, String... more) {
        InitPrompter prompter = new InitPrompter(typed.map(text -> new BufferedReader(new StringReader(text))));
        CommandLine command = new CommandLine(new InitCommand(prompter));
        command.setOut(new PrintWriter(said, true));
        command.setExecutionExceptionHandler((failure, _, _) -> {
            said.append(failure.getMessage());
            return NodeExitCode.BAD_CONFIGURATION;
        });
        String[] arguments = new String[more.length + 2];
        arguments[0] = "--directory";
        arguments[1] = node.toString();
        System.arraycopy(more, 0, arguments, 2, more.length);
        return command.execute(arguments);
    }

    private NodeSetup written() throws ConfigException {
        return NodeSetup.read(config());
    }

    private NodeConfig config() throws ConfigException {
        return ConfigReader.read(node.resolve("node.yaml"), Map.of(), Map.of());
    }

    @Test
    void whatItWritesIsAGoodConfiguration() throws ConfigException {
        int code =
                init(
                        Optional.empty(),
                        "--genesis=" + genesis,
                        "--name=0755",
                        "--peer=a.example:24100",
                        "--peer=[2001:db8::1]:24100",
                        "--advertise=me.example:24100");

        assertThat(code).as("%s", said).isEqualTo(NodeExitCode.STOPPED);
        NodeSetup setup = written();
        assertThat(setup.config().name()).isEqualTo("0755");
        assertThat(setup.config().p2pAdvertise()).hasToString("Optional[me.example:24100]");
        assertThat(setup.peers()).hasSize(2);
        assertThat(setup.config().dataDir()).isEqualTo(node.resolve("data"));
        assertThat(said.toString())
                .contains("time-node run --config " + node.resolve("node.yaml"))
                .contains("time-cli masternode join --key " + node.resolve("key.pem"));
    }

    @ParameterizedTest
    @CsvSource({"none, true", "generated, true", "imported, false"})
    void onlyAKeyThatWasGeneratedHereIsMarkedUnused(String found, boolean isUnused) throws Exception {
        Path key = Files.createDirectories(node).resolve("key.pem");
        if (found.equals("generated")) {
            Main.commandLine().setOut(new PrintWriter(said)).execute("keys", "generate", key.toString());
        } else if (found.equals("imported")) {
            KeyFile.generate(key);
        }

        assertThat(init(Optional.empty(), "--genesis=" + genesis)).as("%s", said).isEqualTo(NodeExitCode.STOPPED);

        assertThat(new UnusedKeyMark(key).isValid(written().signer().publicKey().toHex())).isEqualTo(isUnused);
    }

    @Test
    void theGenesisMayBeWhatANodeAnswersToGetGenesis() throws Exception {
        String settings = Files.readString(Path.of(genesis));
        Path answer =
                Files.writeString(folder.resolve("answer.json"), "{\"hash\": \"00\", \"settings\": " + settings + "}");

        int code = init(Optional.empty(), "--genesis=" + answer);

        assertThat(code).as("%s", said).isEqualTo(NodeExitCode.STOPPED);
        assertThat(written().genesis()).isEqualTo(Genesis.parse(settings));
    }

    @Test
    void theLineOfANetworkStandsForGenesisPeerAndTrustedBlock() throws Exception {
        int code = init(Optional.empty(), "--join=\"" + LINE.replace("/", "/\n  ") + "\"", "--name=mine");

        assertThat(code).as("%s", said).isEqualTo(NodeExitCode.STOPPED);
        NodeConfig config = config();
        assertThat(config.network()).isEqualTo(NetworkType.MAINNET);
        assertThat(config.genesisHash()).hasToString("Optional[" + HASH + "]");
        assertThat(config.trusted().orElseThrow().height()).isEqualTo(120_000);
        assertThat(SetupFiles.read(config).peers()).hasSize(2);
        assertThat(GenesisLoader.find(config)).isEmpty();
    }

    @Test
    void aPersonMayPasteTheLineWhereAFileIsAskedFor() throws Exception {
        int code = init(Optional.of("$ " + LINE + "\n\n\n"), "--name=mine");

        assertThat(code).as("%s", said).isEqualTo(NodeExitCode.STOPPED);
        assertThat(config().genesisHash()).isPresent();
    }

    @Test
    void aLineThatWasCutOffWritesNothing() {
        int code = init(Optional.empty(), "--join=" + LINE.substring(0, 40));

        assertThat(code).isEqualTo(NodeExitCode.BAD_CONFIGURATION);
        assertThat(said.toString()).contains("--join: the join string is cut off");
        assertThat(node).doesNotExist();
    }

    @Test
    void aPersonIsAskedForWhatIsMissing() throws ConfigException {
        int code = init(Optional.of(genesis + "\na.example:24100\n\n\n"), "--name=gold-0");

        assertThat(code).as("%s", said).isEqualTo(NodeExitCode.STOPPED);
        assertThat(written().peers()).hasSize(1);
        assertThat(written().config().p2pAdvertise()).isEmpty();
        assertThat(said.toString()).contains("or its genesis file", "host:port");
    }

    @Test
    void allThatIsWrongIsToldAndNothingIsWritten() {
        int code = init(Optional.empty(), "--peer=here", "--name=A B", "--network=Testent");

        assertThat(code).isEqualTo(NodeExitCode.BAD_CONFIGURATION);
        assertThat(said.toString()).contains("--join: ", "--peer: ", "--name: ", "--network: ");
        assertThat(node).doesNotExist();
    }

    @Test
    void theGenesisOfAnotherNetworkIsRefused() {
        int code = init(Optional.empty(), "--genesis=" + genesis, "--network=mainnet");

        assertThat(code).isEqualTo(NodeExitCode.BAD_CONFIGURATION);
        assertThat(said.toString()).contains("is the genesis of a Testnet");
    }

    @Test
    void aKeyStaysAndAConfigurationIsNeverOverwritten() throws Exception {
        init(Optional.empty(), "--genesis=" + genesis);
        String key = Files.readString(node.resolve("key.pem"));

        int again = init(Optional.empty(), "--genesis=" + genesis);
        Files.delete(node.resolve("node.yaml"));
        int afresh = init(Optional.empty(), "--genesis=" + genesis);

        assertThat(again).isEqualTo(NodeExitCode.BAD_CONFIGURATION);
        assertThat(said.toString()).contains("exists already");
        assertThat(afresh).isEqualTo(NodeExitCode.STOPPED);
        assertThat(node.resolve("key.pem")).hasContent(key);
    }
}
