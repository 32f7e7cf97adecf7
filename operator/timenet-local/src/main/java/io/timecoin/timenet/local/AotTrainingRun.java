package io.timecoin.timenet.local;

import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.PortClaim;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.local.process.SupervisorProgram;
import io.timecoin.timenet.local.state.DesiredState;
import io.timecoin.timenet.local.state.NetworkFiles;
import io.timecoin.timenet.local.supervisor.LocalDriver;
import io.timecoin.timenet.local.supervisor.Supervisor;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Exercises the CLI and the supervisor once, so that the JVM can write an AOT cache for them. The network lives in a
 * temporary folder and has no image, so no masternode starts.
 */
public final class AotTrainingRun {
    private static final List<String> COMMANDS =
            List.of("--help", "ls", "status", "status -o json", "plan", "image ls");

    private AotTrainingRun() {}

    /** Runs the training; {@code program} executes one command line in the given context. */
    public static void run(CliContext user, BiConsumer<CliContext, String[]> program) throws IOException {
        Path folder = Files.createTempDirectory("timenet-rehearsal-");
        try (PortClaim ports = PortClaim.any(PortBlock.SLOTS)) {
            CliContext context = user.in(folder);
            NetworkFolder network = create(context, ports.block());
            supervise(context, network);
            COMMANDS.forEach(command -> program.accept(context, command.split(" ", -1)));
        } finally {
            StateFiles.deleteTree(folder);
        }
    }

    private static NetworkFolder create(CliContext context, PortBlock ports) throws IOException {
        ManifestLoader manifests = new ManifestLoader();
        TimeNetwork read =
                manifests.read(context.requireCheckout().resolve("manifests/networks/testnet.yaml"), _ -> {});
        TimeNetwork wanted = manifests.withImage(read, read.getSpec().image());
        NetworkFolder network = Networks.of(context).network(wanted.getMetadata().getName());
        new NetworkFiles(context, network).create(wanted, ports);
        new DesiredState(context, network).store(wanted);
        return network;
    }

    private static void supervise(CliContext context, NetworkFolder network) throws IOException {
        new SupervisorProcess(network).recordSelf(SupervisorProgram.of(context.program()).id());
        try (LocalDriver driver = new LocalNetwork(context, network).platform();
                ServedConsole _ = ServedConsole.start(context, network);
                NodeClient client = new NodeClient(context.clock())) {
            new Supervisor(network, driver, context.clock()).reconcile();
            // Poll the console in place of a node: any response exercises the same code.
            ServedConsole.address(network).ifPresent(address -> client.health(address, ""));
            Health.fromResponse("{}", context.clock().instant(), "");
        }
    }
}
