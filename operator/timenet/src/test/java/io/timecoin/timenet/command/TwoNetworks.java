package io.timecoin.timenet.command;

import io.timecoin.cli.Guidance;
import io.timecoin.cli.ProgramPaths;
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
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A home with the networks {@code joined} and {@code testnet}, both down, in which commands run in this process. */
final class TwoNetworks {
    final CliContext context;

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Path home;

    TwoNetworks(Path home) throws IOException {
        this(home, ProgramPaths.IN_PATH);
    }

    TwoNetworks(Path home, ProgramPaths programs) throws IOException {
        this.home = home;
        PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        context =
                new CliContext(
                        Directories.find(Map.of(), home, _ -> {}),
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(
                                stream,
                                stream,
                                false,
                                input(),
                                Terminal.Capabilities.NONE,
                                Optional.empty(),
                                new Guidance(programs)));
        PortBlock ports = FreePorts.block();
        for (String name : List.of("joined", "testnet")) {
            TimeNetwork wanted = TestNetworks.withImage("time-node:1.0.0");
            wanted.getMetadata().setName(name);
            new NodeProvisioner(network(name), ports).prepare(wanted);
            network(name).setDesired(wanted);
        }
    }

    /** Standard input has the manifest of both networks. */
    private static InputStream input() {
        return new ByteArrayInputStream(TestNetworks.YAML.getBytes(StandardCharsets.UTF_8));
    }

    NetworkFolder network(String name) {
        return Networks.of(context).network(name);
    }

    /** Runs a command line, in which {@code ~} is the home, and returns its exit code. */
    int run(String line) {
        written.reset();
        return Timenet.run(
                context,
                Stream.of(line.split(" ", -1)).map(word -> word.replace("~", home.toString())).toArray(String[]::new));
    }

    /** What the last command has printed. */
    String output() {
        return written.toString(StandardCharsets.UTF_8);
    }

    /** The commands that have no subcommands and are not hidden. */
    List<CommandLine> commands() {
        return leaves(TimenetCommand.commandLine(context)).toList();
    }

    private static Stream<CommandLine> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command).filter(one -> !one.getCommandSpec().usageMessage().hidden())
                : command.getSubcommands().values().stream().flatMap(TwoNetworks::leaves);
    }
}
