package io.timecoin.node.app.command;

import io.timecoin.api.JoinLine;
import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.ConfigProblems;
import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.app.config.GenesisLoader;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.store.error.FileErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code time-node init}: creates the configuration and the key of a new node. */
@Command(
        name = "init",
        description = {
            "Create the configuration and key of a new node, and print the next steps.",
            "In a terminal, prompts for missing options."
        },
        mixinStandardHelpOptions = true)
public final class InitCommand implements Callable<Integer> {
    private static final Path DEFAULT_DIRECTORY = Path.of("/etc/time");

    private final InitPrompter prompter;

    @Option(
            names = "--join",
            paramLabel = "LINE",
            description = {
                "The network's join string, from `time-cli get-join-line`.",
                "Replaces --network, --genesis and --peer."
            })
    private Optional<String> join = Optional.empty();

    @Option(names = "--network", paramLabel = "NETWORK", description = "Testnet or Mainnet (default: Testnet).")
    private Optional<String> network = Optional.empty();

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = {
                "The configuration directory (default: ${DEFAULT-VALUE}, with the chain in /var/lib/time).",
                "With another directory, the chain is in DIR/data."
            })
    private Path directory = DEFAULT_DIRECTORY;

    @Option(
            names = "--genesis",
            paramLabel = "FILE",
            description = "The network's genesis file, from `time-cli get-genesis -o json`.")
    private Optional<String> genesis = Optional.empty();

    @Option(names = "--peer", paramLabel = "HOST:PORT", description = "A bootstrap peer. Repeatable.")
    private List<String> peers = new ArrayList<>();

    @Option(names = "--name", paramLabel = "NAME", description = "The node's name (default: the host name).")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--advertise",
            paramLabel = "HOST:PORT",
            description = "The public address of this node, if it has one.")
    private Optional<String> advertise = Optional.empty();

    @Spec private CommandSpec spec = CommandSpec.create();

    InitCommand() {
        this(InitPrompter.onTerminal());
    }

    InitCommand(InitPrompter prompter) {
        this.prompter = prompter;
    }

    @Override
    public Integer call() throws ConfigException {
        NodeInitializer node = new NodeInitializer(directory, data());
        node.requireNoConfiguration();
        try {
            NodeInitializer.Answers answers = answers();
            node.write(answers);
            printNextSteps(node, answers.name());
            return NodeExitCode.STOPPED;
        } catch (IOException e) {
            throw new ConfigException(FileErrors.describe(e) + "; run it with sudo, or choose another --directory");
        }
    }

    private Path data() {
        return directory.equals(DEFAULT_DIRECTORY)
                ? Path.of("/var/lib/time")
                : directory.toAbsolutePath().normalize().resolve("data");
    }

    private NodeInitializer.Answers answers() throws IOException, ConfigException {
        PrintWriter out = spec.commandLine().getOut();
        ConfigProblems problems = new ConfigProblems();
        Optional<NetworkType> type = network.flatMap(text -> problems.parse("--network", text, ConfigReader::network));
        String known = prompter.ask(out, join.or(() -> genesis), "Join string of the network, or its genesis file", "");
        boolean isFile = join.isEmpty() && (genesis.isPresent() || !JoinLine.isIn(known));
        Optional<JoinLine> line = isFile ? Optional.empty() : problems.parse("--join", known, JoinLine::parse);
        List<String> all = new ArrayList<>(peers);
        line.ifPresent(joined -> all.addAll(joined.addresses()));
        if (isFile && peers.isEmpty()) {
            all.add(prompter.ask(out, Optional.empty(), "Bootstrap peer, host:port", ""));
        }
        String called = prompter.ask(out, name, "Name of this node", hostName());
        String reached = prompter.ask(out, advertise, "Public address of this node, host:port, if any", "");
        if (known.isEmpty()) {
            problems.add("--join", "is missing; get the join string from any node: time-cli get-join-line");
        }
        List<PeerAddress> addresses = all.stream().flatMap(text -> address(problems, "--peer", text).stream()).toList();
        Optional<PeerAddress> own = address(problems, "--advertise", reached);
        problems.parse("--name", called, ConfigReader::name);
        problems.throwIfAny();
        NodeInitializer.Chain chain =
                line.isPresent() ? joined(line.get(), type) : genesis(Path.of(known), type.orElse(NetworkType.TESTNET));
        return new NodeInitializer.Answers(called, chain, addresses, own);
    }

    private static NodeInitializer.Chain joined(JoinLine line, Optional<NetworkType> wanted) throws ConfigException {
        NetworkType type = ConfigReader.network(line.network());
        if (wanted.filter(other -> other != type).isPresent()) {
            throw new ConfigException(
                    "--join: is the join string of a %s; omit --network".formatted(NodeConfig.nameOf(type)));
        }
        return new NodeInitializer.Chain.Joined(type, line);
    }

    private static Optional<PeerAddress> address(ConfigProblems problems, String option, String text) {
        Function<String, PeerAddress> parser = PeerAddress::parse;
        return text.isEmpty() ? Optional.empty() : problems.parse(option, text, parser);
    }

    private static NodeInitializer.Chain genesis(Path file, NetworkType wanted) throws ConfigException {
        Genesis genesis = GenesisLoader.read(file);
        if (genesis.type() != wanted) {
            throw new ConfigException(
                    "%s: is the genesis of a %s; name it with --network"
                            .formatted(file, NodeConfig.nameOf(genesis.type())));
        }
        return new NodeInitializer.Chain.Known(genesis);
    }

    /** Returns the first label of the host name, with characters that a node name forbids replaced. */
    private static String hostName() {
        try {
            String host = InetAddress.getLocalHost().getHostName().toLowerCase(Locale.ROOT);
            return host.replaceFirst("\\..*", "").replaceAll("[^a-z0-9-]", "-");
        } catch (UnknownHostException e) {
            return "node";
        }
    }

    private void printNextSteps(NodeInitializer node, String called) {
        boolean service = directory.equals(DEFAULT_DIRECTORY) && Files.isDirectory(Path.of("/run/systemd/system"));
        spec.commandLine()
                .getOut()
                .printf(
                        """
                        Wrote %s and %s. The key is this masternode's identity: back it up in a safe place.

                        Start the node:
                            %s
                        It follows the chain within minutes. To make it a masternode, lock coins of your wallet for it:
                            time-cli masternode join --key %s --tier Silver --name %s
                        """,
                        node.configuration(),
                        node.key(),
                        service
                                ? "systemctl enable --now time-node    # its log: journalctl -fu time-node"
                                : "time-node run --config " + node.configuration(),
                        node.key(),
                        called);
    }
}
