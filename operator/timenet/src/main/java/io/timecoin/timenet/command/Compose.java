package io.timecoin.timenet.command;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.PrintedCommand;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.timenet.command.option.Interrupts;
import io.timecoin.timenet.command.option.ManifestArgument;
import io.timecoin.timenet.command.option.NetworkOption;
import io.timecoin.timenet.testnet.ComposeProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code timenet compose}, which writes a network as a Docker Compose project. */
@Command(
        name = "compose",
        description =
                "Writes a Compose project with one container for each masternode, with new keys and a new genesis.")
final class Compose implements Callable<Integer> {
    private final CliContext context;

    @Mixin private final NetworkOption network = new NetworkOption();
    @Mixin private final ManifestArgument file = new ManifestArgument();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The Compose file, which must not exist. Default: ${DEFAULT-VALUE}.")
    private Path output = Path.of("compose.yaml");

    @Option(
            names = "--port-base",
            paramLabel = "PORT",
            description =
                    "Publish RPC on loopback from PORT+1; with 0, Docker chooses the ports. Default: ${DEFAULT-VALUE}.")
    private int portBase = PortBlock.FIRST_BASE;

    Compose(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        context.terminal().onInterrupt(Interrupts.UNCHANGED);
        Optional<PortBlock> ports = portBase == 0 ? Optional.empty() : Optional.of(new PortBlock(portBase));
        TimeNetwork wanted = file.read(context, network.name()).network();
        String project = ComposeProject.render(wanted, file.source(context), ports, context.clock().instant());
        if (Files.exists(output)) {
            throw CommandException.badInput(
                    output + " exists and may hold the keys of a chain; remove it, or choose another --output");
        }
        context.terminal().onInterrupt("nothing was started; if %s was written, it holds new keys".formatted(output));
        Files.createDirectories(output.toAbsolutePath().getParent());
        StateFiles.createSecret(output, project);
        context.terminal()
                .printText(
                        "wrote %s; docker compose -f %s up -d starts it from the image %s"
                                .formatted(output, PrintedCommand.quote(output.toString()), wanted.getSpec().image()));
        return ExitCode.OK.number();
    }
}
