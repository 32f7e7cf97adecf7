package io.timecoin.timenet.local;

import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.PortBlock;
import io.timecoin.cli.machine.PortClaim;
import io.timecoin.cli.machine.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.timenet.place.Documents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Exercises the CLI and the supervisor once, so that the JVM can write an AOT cache for them. The network lives in a
 * temporary folder and has no image, so no masternode starts.
 */
public final class Rehearsal {
    private static final List<String> COMMANDS =
            List.of("--help", "ls", "status", "status -o json", "plan", "image ls");

    private Rehearsal() {}

    /** Runs the training; {@code program} executes one command line in the given context. */
    public static void run(Machine user, BiConsumer<Machine, String[]> program) throws IOException {
        Path folder = Files.createTempDirectory("timenet-rehearsal-");
        try (PortClaim ports = PortClaim.any(PortBlock.SLOTS)) {
            Machine machine = user.in(folder);
            NetworkFolder network = create(machine, ports.block());
            supervise(machine, network);
            COMMANDS.forEach(command -> program.accept(machine, command.split(" ", -1)));
        } finally {
            StateFiles.deleteTree(folder);
        }
    }

    private static NetworkFolder create(Machine machine, PortBlock ports) throws IOException {
        Documents documents = new Documents();
        TimeNetwork read =
                documents.read(
                        machine.requireCheckout().resolve("manifests/networks/testnet.yaml"),
                        _ -> {});
        TimeNetwork wanted = documents.withImage(read, read.getSpec().image());
        NetworkFolder network = machine.networks().network(wanted.getMetadata().getName());
        new NetworkFiles(machine, network).create(wanted, ports);
        new DesiredState(machine, network).store(wanted);
        return network;
    }

    private static void supervise(Machine machine, NetworkFolder network) throws IOException {
        new SupervisorProcess(network).recordSelf(Program.running().id());
        try (LocalPlatform platform = new LocalNetwork(machine, network).platform();
                ServedConsole _ = ServedConsole.start(machine, network);
                NodeClient client = new NodeClient(machine.clock())) {
            new Supervisor(network, platform, machine.clock()).pass();
            // Poll the console in place of a node: any response exercises the same code.
            ServedConsole.address(network).ifPresent(address -> client.ask(address, ""));
            Health.ofAnswer("{}", machine.clock().instant(), "");
        }
    }
}
